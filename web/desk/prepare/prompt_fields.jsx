// Marks the lines of a SWOT board that only prompt the room.

import { Checkbox, Disclosure } from '../components/fields.jsx';
import { pickIn } from './item_draft.js';
import { useDraft } from './text_field.jsx';

/** @param {{draft: import('./item_draft.js').Draft}} props */
export function PromptFields({ draft }) {
  const { t, i18n, set } = useDraft(draft),
    pick = pickIn(draft.languages);
  /** @type {[string, Definition[]][]} */
  const quadrants = Object.entries(draft.value.lines ?? {}),
    written = quadrants.flatMap(([, lines]) => lines).filter(({ text }) => pick(text).trim() !== '');
  if (written.length === 0) return null;

  /** @param {string} id @param {boolean} prompt */
  function mark(id, prompt) {
    const marked = quadrants.map(([name, lines]) => [
      name,
      lines.map((one) => (one.id === id ? { ...one, prompt: prompt || undefined } : one)),
    ]);
    set({ lines: Object.fromEntries(marked) });
  }

  return (
    <Disclosure act="prompts" label={t('prompts')} value={i18n.number(written.filter(({ prompt }) => prompt).length)}>
      <p class="small soft">{t('prompts_about')}</p>
      {written.map(({ id, text, prompt }) => (
        <Checkbox key={id} act={`prompt-${id}`} label={pick(text)} checked={!!prompt} onChange={(on) => mark(id, on)} />
      ))}
    </Disclosure>
  );
}
