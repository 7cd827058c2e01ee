// Takes an indicator's baseline from a number question.

import { words } from '#words/ready_made';
import { isNumberQuestion } from '../../shared/histogram.js';
import { LANGS } from '../../shared/languages.js';
import { unitOf } from '../../shared/unit.js';
import { decimal } from '../../shared/numbers.js';
import { currentRound } from '../../shared/current_round.js';
import { itemsInOrder, tallyOf } from '../../shared/store.js';
import { useDesk } from '../components/context.js';
import { confirmDialog } from '../components/dialog.jsx';
import { Select } from '../components/fields.jsx';
import { byLanguage } from '../translations/languages.js';
import { usePlan } from './context.js';
import { writingLanguage } from './register.js';

/** The medians and totals of the closed number questions. @param {State} state */
const roomFigures = (state) =>
  itemsInOrder(state)
    .filter((item) => isNumberQuestion(item) && item.status === 'closed')
    .flatMap((item) => {
      const { stats, decision, turnout, sensitive } =
          /** @type {any} */ (tallyOf(state, item.id, currentRound(item))?.result) ?? {},
        figures = decision?.is === 'opinion' ? stats?.[item.options?.[0].id ?? ''] : undefined;
      return ['median', 'total'].flatMap((name) =>
        figures?.[name] === undefined
          ? []
          : [
              {
                item,
                name,
                value: decimal(figures[name]),
                n: turnout.counted,
                is_sensitive: sensitive && name === 'total',
              },
            ],
      );
    });

/** @param {string} text */
const wordingOf = (text) => text.replace(/\P{L}/gu, '');

/** @param {{row: import('./register.js').Row}} props */
export function BaselineFromRoom({ row }) {
  const desk = useDesk(),
    { t, i18n, state } = desk,
    { store, register } = usePlan(),
    figures = roomFigures(state);
  if (figures.length === 0) return null;
  /** @param {(typeof figures)[number]} figure @param {string} lang */
  function textsOf({ item, name, n }, lang) {
    const source = String(words[lang][`ready_source_${name}`])
      .replace('{n}', n)
      .replace('{title}', () => i18n.pick(item.title, lang).text);
    return { source, unit: i18n.pick(unitOf(item), lang).text };
  }
  const languages = register.languages.filter((one) => LANGS.includes(one)),
    lang = [writingLanguage(register), i18n.lang, ...languages].find((one) => languages.includes(one)) ?? i18n.lang;
  /** What the organisers have typed stays. @param {(typeof figures)[number]} figure */
  function take(figure) {
    const { value } = figure,
      own = textsOf(figure, lang),
      inLine = (/** @type {string} */ text) =>
        [...text.replace(/\p{Cf}/gu, '').replace(/\s+/gu, ' ')].slice(0, register.limits.line).join('');
    // Such a source describes the figure that is being replaced, perhaps with another number of answers.
    const isGenerated = (/** @type {string} */ part) =>
        figures.some((one) => LANGS.some((each) => wordingOf(part) === wordingOf(inLine(textsOf(one, each).source)))),
      typed = (store.valueAt({ ...row, field: 'source' }) ?? '')
        .split(' · ')
        .filter((part) => part && !isGenerated(part));
    const source = [...typed, inLine(own.source)].join(' · ');
    store.type({ at: { ...row, field: 'baseline' }, typed: value, label: t('strategy_baseline') }, [
      { ...row, field: 'baseline', value },
      {
        ...row,
        field: 'unit',
        value: store.valueAt({ ...row, field: 'unit' }) ?? inLine(own.unit),
      },
      { ...row, field: 'source', value: [...source].slice(0, register.limits.sentence).join('').trim() },
    ]);
    // Sawt worded these, so it also translates them, wherever the question itself is translated.
    const titles = byLanguage(figure.item.title, register.languages),
      others = languages.filter((one) => one !== lang && one in titles);
    const translations = /** @type {const} */ (['source', 'unit']).flatMap((field) => {
      const wording = inLine(own[field]),
        texts = others.map((one) => [one, inLine(textsOf(figure, one)[field])]).filter(([, text]) => text !== wording);
      return wording && texts.length > 0 && !state.workshop?.translations?.[wording]
        ? [[wording, Object.fromEntries(texts)]]
        : [];
    });
    if (translations.length > 0)
      void desk.perform({ do: 'agenda', what: { translations: Object.fromEntries(translations) } });
    return store.flush();
  }
  /** @param {(typeof figures)[number]} figure */
  const choose = (figure) =>
    figure.is_sensitive
      ? confirmDialog(desk, {
          name: 'sensitive-baseline',
          title: t('strategy_sensitive_title'),
          text: t('strategy_sensitive_text'),
          label: t('strategy_sensitive_use'),
          run: () => void take(figure),
        })
      : take(figure);
  return (
    <Select
      class="input"
      data-field="baseline-from-room"
      aria-label={t('strategy_from_room')}
      commands
      value=""
      options={[
        ['', t('strategy_from_room')],
        ...figures.map(
          ({ item, name, value, n }, at) =>
            /** @type {[string, string]} */ ([
              String(at),
              t(`strategy_figure_${name}`, { value: Number(value), n, title: i18n.pick(item.title).text }),
            ]),
        ),
      ]}
      onChange={(at) => at !== '' && choose(figures[Number(at)])}
    />
  );
}
