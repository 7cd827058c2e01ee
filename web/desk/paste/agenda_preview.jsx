// The items that a document would become, with the controls that correct them.

import { textDirection } from '../../shared/text_direction.js';
import { Button, IconButton } from '../components/button.jsx';
import { useI18n } from '../components/context.js';
import { Select } from '../components/fields.jsx';
import { joinFacts } from '../components/format.js';
import { problemOf, treatmentsOf, wantedItems } from './pasted_items.js';

/** @typedef {import('./pasted_items.js').Corrected} Corrected */
/** @typedef {(what: keyof import('./pasted_items.js').Corrections, key: string, value: string | boolean) => void} Correct */

/** @param {{items: Corrected[], skipped: string[], changes: import('./pasted_items.js').Change[], reversed: Record<string, boolean>, correct: Correct}} props */
export function AgendaPreview({ items, skipped, changes, reversed, correct }) {
  const { t } = useI18n();
  return (
    <section class="field" aria-label={t('paste_understood')}>
      <b>{t('paste_understood')}</b>
      {items.some((item) => !item.changes) && <p class="soft small">{t('paste_correct')}</p>}
      <ol class="paste-items stack gap-2">
        {items.map((item, at) => (
          <PreviewItem
            key={item.key}
            item={item}
            is_first={at === 0}
            is_reversed={!!reversed[item.key]}
            correct={correct}
          />
        ))}
      </ol>
      {skipped.length > 0 && (
        <div class="paste-skipped small" data-fact="skipped" tabIndex={0} role="note">
          {t('paste_skipped', { texts: joinFacts(...new Set(skipped)) })}
        </div>
      )}
      {changes.length > 0 && <b>{t('form_changes', { count: changes.length })}</b>}
      {changes.length > 0 && (
        <div class="paste-skipped small" data-fact="form-changes" tabIndex={0} role="note">
          {changes.map((change, at) => (
            <p key={at}>{t(...change)}</p>
          ))}
        </div>
      )}
    </section>
  );
}

/** @param {{item: Corrected, is_first: boolean, is_reversed: boolean, correct: Correct}} props */
function PreviewItem({ item, is_first, is_reversed, correct }) {
  const { t, pick, number } = useI18n(),
    shown = (/** @type {T} */ text) => pick(text).text,
    { key, kind, options, notes = [], scale, params, changes } = item,
    title = shown(item.title),
    most = item.max ?? params?.max,
    problem = wantedItems([item]).map(problemOf).find(Boolean);
  return (
    <li class="card" data-pasted={kind}>
      <b dir={textDirection(title)}>{title}</b>
      <Select
        class="input"
        data-act="pasted-kind"
        aria-label={t('paste_kind', { title })}
        value={kind}
        options={treatmentsOf(item).map((one) => [one, t(`paste_as_${one}`)])}
        onChange={(one) => correct('kinds', key, one)}
      />
      {!changes && (
        <IconButton
          act="join-pasted"
          icon="up"
          label={t('paste_join')}
          off={is_first}
          run={() => correct('starts', key, false)}
        />
      )}
      {notes.length > 0 && <p class="soft small message">{notes.map(shown).join(changes ? ' · ' : ' ')}</p>}
      {options.length > 0 && (
        <ul>
          {options.map((option, at) => (
            <li key={item.option_keys[at]}>
              {changes ? (
                <bdi class="chip">{shown(option)}</bdi>
              ) : (
                <button
                  type="button"
                  class="chip"
                  dir="auto"
                  data-act="split-pasted"
                  title={t('paste_split')}
                  onClick={() => correct('starts', item.option_keys[at], true)}
                >
                  {shown(option)}
                </button>
              )}
            </li>
          ))}
        </ul>
      )}
      {scale && (kind === 'rating' || kind === 'each') && (
        <p class="small" data-fact="scale">
          <span>
            {t(kind === 'each' ? 'paste_each_options' : 'paste_scale', { grades: joinFacts(...scale.map(shown)) })}
          </span>
          <Button
            act="reverse-scale"
            tone="quiet"
            label={t('paste_reverse')}
            run={() => correct('reversed', key, !is_reversed)}
          />
        </p>
      )}
      {kind === 'approval' && params?.min && <p class="small">{t('paste_min', { least: params.min })}</p>}
      {kind === 'approval' && most && <p class="small">{t('paste_max', { most })}</p>}
      {kind === 'number' && params && (
        <p class="small">
          {t('paste_limits', { min: `\u200e${number(params.min)}`, max: `\u200e${number(params.max)}` })}
        </p>
      )}
      {changes && changes.length > 0 && (
        <div class="paste-changes warning small" data-fact="changes">
          {changes.map((change, at) => (
            <p key={at}>{t(...change)}</p>
          ))}
        </div>
      )}
      {item.is_personal && <p class="small">{t('paste_personal')}</p>}
      {problem && <p class="wrong">{t(problem)}</p>}
    </li>
  );
}
