// What the forms for a project's answers and its progress share.

import { languageName } from '../../shared/language_choice.js';
import { textDirection } from '../../shared/text_direction.js';
import { useDesk, useI18n } from '../components/context.js';
import { TextField } from '../components/fields.jsx';
import { useIsMounted } from '../components/hooks.js';
import { oneLine } from '../editor/revision.js';
import { LENGTH_MAX } from './changes.js';

/** One line of text. Text over the limit is marked, never cut off. @param {Parameters<typeof TextField>[0]} props */
export function LimitedText(props) {
  const used = oneLine(props.value).length;
  return (
    <TextField
      rows={2}
      enterkeyhint="done"
      placeholder=" "
      hint={useI18n().t('project_length', { used, most: LENGTH_MAX })}
      aria-invalid={used > LENGTH_MAX}
      {...props}
    />
  );
}

/** @param {{name: string, languages: string[], value: Record<string, string>, onChange: (value: Record<string, string>) => void}} props */
export const TranslationFields = ({ name, languages, value, onChange }) =>
  languages.map((lang) => (
    <LimitedText
      key={lang}
      name={`${name}-${lang}`}
      label={languageName(lang)}
      lang={lang}
      value={value[lang] ?? ''}
      onChange={(text) => onChange({ ...value, [lang]: text })}
    />
  ));

/** What a group wrote, in its own direction. @param {{text: string, class?: string}} props */
export const ProjectText = ({ text, class: name = '' }) => (
  <p class={`project-text ${name}`} dir={textDirection(text)}>
    {text}
  </p>
);

/** @param {Desk} desk */
export const isMultilingual = ({ state }) => (state.workshop?.languages.length ?? 0) > 1;

/** Throws if a text is too long to save. @param {I18n} i18n @param {string[]} texts */
export function checkLengths(i18n, texts) {
  if (texts.some(({ length }) => length > LENGTH_MAX))
    throw new Error(i18n.t('project_too_long', { most: LENGTH_MAX }));
}

/**
 * Sends a dialog's commands. A refusal is thrown, and is also shown as a notice if the dialog has closed meanwhile.
 * @returns {(command: Act) => Promise<boolean>} false if somebody else changed the project first
 */
export function useSend() {
  const desk = useDesk(),
    is_open = useIsMounted();
  return async (command) => {
    const reply = await desk.ask(command);
    if (reply.done) return true;
    const reason = reply.text ?? desk.t('no_answer');
    if (!is_open.current) desk.notices.refuse(reason);
    if (reply.reason === 'overtaken') return false;
    throw new Error(reason);
  };
}

/** A ref that brings a new element into view. @param {Element | null} node */
export const scrollIntoView = (node) => node?.scrollIntoView({ block: 'nearest' });
