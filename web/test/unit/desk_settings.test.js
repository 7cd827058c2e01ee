import assert from 'node:assert/strict';
import { test } from 'node:test';

import { headDraft } from '../../desk/editor/head_draft.js';
import { settingsEdit } from '../../desk/settings/settings_edit.js';

const pick = (text) => ({ text: typeof text === 'string' ? text : (text?.en ?? '') });
const opened = {
  title: { ar: 'ورشة', en: 'Workshop' },
  languages: ['ar', 'en'],
  groups: [{ id: 'makers', name: 'Makers' }],
  digits: 'latn',
};

/** Saves what was `typed` after another console has made `theirs`. */
function save(typed, theirs = {}, winner = undefined) {
  const draft = { ...headDraft(opened, (text) => pick(text).text), ...typed };
  return settingsEdit({ opened, draft, suffix: '', pick }, { ...opened, ...theirs }, winner);
}

test('an untouched form sends nothing, whatever another console has changed', () => {
  assert.deepEqual(save({}, { title: 'Theirs', digits: 'arab' }).commands, []);
});

test('a changed title outdates its other language only if it is the original', () => {
  assert.deepEqual(save({ title: 'Assembly' }).commands, [
    { do: 'agenda', what: { title: { ar: 'ورشة', en: 'Assembly' } } },
  ]);
  assert.deepEqual(save({ title: 'Assembly' }, { originals: { title: 'en' } }).commands[0].what, {
    title: { en: 'Assembly' },
    outdated: { title: { ar: 'ورشة' } },
    originals: { title: 'en' },
  });
});

test('a setting keeps what another console set beside it, and does not name the survey setting', () => {
  const { commands, conflicts } = save({ digits: 'arab' }, { group_limit: 2 });
  assert.deepEqual(conflicts, []);
  assert.deepEqual(commands[0].what, { settings: { digits: 'arab', group_limit: 2, group_required: true } });
});

test('two changes to one field conflict, and either can win', () => {
  const edit = (winner) => save({ limit: '3' }, { group_limit: 2 }, winner);
  assert.deepEqual(edit().conflicts, [{ path: ['settings', 'group_limit'], theirs: 2 }]);
  assert.equal(edit('mine').commands[0].what.settings.group_limit, 3);
  assert.deepEqual(edit('theirs').commands, []);
});
