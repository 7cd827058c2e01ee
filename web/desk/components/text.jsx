// Text and small indicators.

import { LANGS, LANGUAGES } from '../../shared/i18n.js';
import { useI18n } from './context.js';

/**
 * A user's text in the reader's language if it has that, with its own direction.
 * @param {{text: Parameters<import('../../shared/i18n.js').I18n['pick']>[0], as?: 'bdi'|'p'|'h1'|'h2'|'h3'|'li'|'span'} & Record<string, any>} props
 */
export function UserText({ text, as: Tag = 'bdi', ...rest }) {
  const picked = useI18n().pick(text);
  return (
    <Tag
      lang={picked.lang || undefined}
      dir={/** @type {'auto'} */ (picked.dir)}
      data-struck={picked.struck ? '' : undefined}
      {...rest}
    >
      {picked.text}
    </Tag>
  );
}

/** Takes no space while it is empty. @param {{children: import('preact').ComponentChildren}} props */
export const ErrorText = ({ children }) => (
  <p class="wrong" role="alert" dir="auto">
    {children || null}
  </p>
);

/** @param {{value: number, max: number}} props */
export const Meter = ({ value, max }) => (
  <span class="meter">
    <span class="meter-fill" style={{ '--v': max > 0 ? Math.min(1, value / max) : 0 }} />
  </span>
);

/** The language of the interface. */
export function LanguageSelect() {
  const i18n = useI18n();
  return (
    <select
      class="language"
      data-act="language"
      aria-label={i18n.t('language')}
      value={i18n.lang}
      onChange={({ currentTarget }) =>
        i18n.setLang(/** @type {import('../../shared/wire.js').Lang} */ (currentTarget.value))
      }
    >
      {LANGS.map((lang) => (
        <option key={lang} value={lang} lang={lang}>
          {LANGUAGES[lang].name}
        </option>
      ))}
    </select>
  );
}
