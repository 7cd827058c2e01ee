// Text and small indicators.

import { LANGS, LANGUAGES } from '../../shared/languages.js';
import { useI18n } from './context.js';

/** @typedef {{as?: 'bdi'|'p'|'h1'|'h2'|'h3'|'li'|'span'} & Record<string, any>} TextProps */

/** A user's text with its own language and direction. @param {{words: ReturnType<I18n['pick']>} & TextProps} props */
export const Words = ({ words: { text, lang, dir, struck }, as: Tag = 'bdi', ...rest }) => (
  <Tag lang={lang || undefined} dir={/** @type {'auto'} */ (dir)} data-struck={struck ? '' : undefined} {...rest}>
    {text}
  </Tag>
);

/** The same, in the reader's language if the text has it. @param {{text: T | undefined} & TextProps} props */
export function UserText({ text, ...rest }) {
  return <Words words={useI18n().pick(text)} {...rest} />;
}

/** @param {{texts: T[] | undefined, as?: 'ul' | 'ol', class?: string}} props what users wrote, one an item */
export const TextList = ({ texts = [], as: Tag = 'ul', ...rest }) => (
  <Tag {...rest}>
    {texts.map((text, at) => (
      <UserText key={at} as="li" text={text} />
    ))}
  </Tag>
);

/** @typedef {{text: string | false | null | undefined, class?: string} & Record<string, any>} NoteProps */

/** A remark, small and soft unless it has another `class`. Renders nothing without a text. @param {NoteProps} props */
export const Note = ({ text, ...rest }) =>
  !!text && (
    <p class="small soft" {...rest}>
      {text}
    </p>
  );

/** A remark that is announced when it changes, and so stays in the page while it is empty. @param {NoteProps} props */
export const Status = ({ text, ...rest }) => (
  <p class="small soft" role="status" {...rest}>
    {text}
  </p>
);

/** Renders nothing without a text. @param {NoteProps} props */
export const Chip = ({ text, class: name, ...rest }) =>
  !!text && (
    <span class={name ? `chip ${name}` : 'chip'} {...rest}>
      {text}
    </span>
  );

/** Without a share, or once it is complete, the bar only shows that work goes on. @param {{label: string, share?: number}} props */
export const Progress = ({ label, share = 1 }) => (
  <label class="field">
    {label}
    {share < 1 ? <progress key="share" value={share} /> : <progress key="busy" />}
  </label>
);

/** Takes no space while it is empty. @param {{children: Children}} props */
export const ErrorText = ({ children }) => (
  <p class="wrong message" role="alert">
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
