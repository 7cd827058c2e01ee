// A workshop's languages: which it has, adding any other by its name or tag, and which comes first.

import { useMemo, useState } from 'preact/hooks';
import { wordingNote } from '../../records/wording_note.js';
import { languageName, nameIn } from '../../shared/language_choice.js';
import { LANGS } from '../../shared/languages.js';
import { Button } from '../components/button.jsx';
import { useI18n } from '../components/context.js';
import { Checkbox, SelectField, TextField } from '../components/fields.jsx';
import { withFirst } from '../editor/head_draft.js';
import { BY_TAG, namedLanguages, withAnotherLanguage } from './language_list.js';

const LANGUAGES_MAX = 8;

/** @param {import('./workshop_fields.jsx').Props} props */
export function LanguageFields(props) {
  const { draft, onChange } = props,
    { languages } = draft,
    i18n = useI18n(),
    { t } = i18n;
  // An unticked language stays in the list, so that it can be ticked again.
  const [listed] = useState(new Set(LANGS));
  for (const lang of languages) listed.add(lang);
  const all = [...listed];
  const is_full = languages.length >= LANGUAGES_MAX;
  /** @param {string} lang */
  const labelOf = (lang) => {
    const own = languageName(lang),
      name = LANGS.includes(lang) ? own : (nameIn(lang, i18n.lang) ?? own);
    return name.toLowerCase() === own.toLowerCase() ? name : `\u2068${name}\u2069 · \u2068${own}\u2069`;
  };
  return (
    <>
      <fieldset class="field plain">
        <legend>{t('languages_field')}</legend>
        <div class="row check-row">
          {all.map((lang) => (
            <Checkbox
              key={lang}
              data-field={`language-${lang}`}
              label={labelOf(lang)}
              checked={languages.includes(lang)}
              disabled={lang === languages[0] || (is_full && !languages.includes(lang))}
              onChange={(on) =>
                onChange({ languages: on ? [...languages, lang] : languages.filter((other) => other !== lang) })
              }
            />
          ))}
        </div>
      </fieldset>
      {is_full ? <p class="small soft">{t('languages_full', { n: LANGUAGES_MAX })}</p> : <AddLanguage {...props} />}
      {languages.some((lang) => !LANGS.includes(lang)) && (
        <p class="small soft" data-part="machine-translated">
          {t('languages_machine')} {wordingNote(i18n, languages, languages.find((lang) => !LANGS.includes(lang)) ?? '')}
        </p>
      )}
      <SelectField
        name="first-language"
        label={t('language_first')}
        value={languages[0]}
        options={(is_full ? languages : all).map((lang) => [lang, labelOf(lang)])}
        onChange={(lang) => onChange({ languages: withFirst(lang, languages), chosen: true })}
      />
    </>
  );
}

/** Choosing in the list adds nothing yet, because a keyboard chooses every entry that it passes. @param {import('./workshop_fields.jsx').Props} props */
function AddLanguage({ draft, onChange, invalid }) {
  const { t, lang } = useI18n(),
    { another = '', tag = '' } = draft;
  const named = useMemo(() => namedLanguages(lang), [lang]);
  const [is_malformed, setMalformed] = useState(false);
  function add() {
    const added = withAnotherLanguage(draft);
    setMalformed(!added);
    if (added) onChange({ languages: added.languages, chosen: added.chosen, another: undefined, tag: undefined });
  }
  return (
    <div class="add-language">
      <SelectField
        name="another-language"
        label={t('language_another')}
        value={another}
        options={[['', t('language_choose')], ...named, [BY_TAG, t('language_by_tag')]]}
        onChange={(chosen) => onChange({ another: chosen })}
      />
      {another === BY_TAG && (
        <TextField
          name="language-tag"
          label={t('language_tag')}
          dir="ltr"
          value={tag}
          aria-invalid={is_malformed || invalid === 'language-tag'}
          onChange={(typed) => onChange({ tag: typed })}
        />
      )}
      {another !== '' && <Button act="add-language" label={t('language_add')} run={add} />}
      {another === BY_TAG && is_malformed && (
        <p class="wrong" role="alert">
          {t('wrong_language_tag')}
        </p>
      )}
    </div>
  );
}
