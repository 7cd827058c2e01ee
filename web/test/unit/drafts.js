// Edits a vote as Prepare does, in English.

import { definitionOf } from '../../desk/editor/item_definition.js';
import { build, createDraft, rulesOf, withValue } from '../../desk/prepare/item_draft.js';
import { newVote, pasteOptions, withMethod } from '../../desk/prepare/paste_options.js';
import { withText } from '../../desk/prepare/texts.js';

const languages = { lang: 'en', all: ['en', 'ar'] };

/**
 * @param {object | null} item the saved vote; null for a new one
 * @param {object} [changes] `list` is pasted after the options and `rules` are the method's fields. Other names are the item's fields.
 * @returns {ReturnType<typeof build>}
 */
export function edited(item, { question, list, method, rules, electorate, cards = false, ...fields } = {}) {
  const value = item ? definitionOf(item) : { id: 'v', ...newVote('plurality') };
  let draft = withValue(createDraft(value, { languages, suffix: item ? '_x' : '', cards }), fields);
  if (question !== undefined) draft = withValue(draft, { title: withText(value.title, question, languages) });
  if (method) draft = withMethod(draft, method);
  if (list) draft = pasteOptions(draft, { text: list, at: Infinity, before: draft.value });
  return build({
    ...draft,
    rules: { [draft.method]: { ...rulesOf(draft), ...rules } },
    electorate: { ...draft.electorate, ...electorate },
  });
}
