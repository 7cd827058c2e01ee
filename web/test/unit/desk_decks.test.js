// Decks in the agenda, and the time limit of rendering.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { DeckImport } from '../../desk/deck/deck_import.js';
import { agendaRows, deckName, importActs, itemsAfterImport } from '../../desk/deck/decks.js';
import { readPdf, renderPages } from '../../desk/deck/pdf_file.js';

const pick = (text) => text ?? '';
const image = (name) => ({ full: `full-${name}`, small: `small-${name}`, w: 16, h: 9 });
const page = (number, more) => ({
  id: `d-${number}`,
  kind: 'slide',
  title: `Talk (${number})`,
  deck: 'd',
  image: image(number),
  ...more,
});
const vote = (id) => ({ id, kind: 'vote', title: id });
const ids = (items) => items.map(({ id }) => id).join(' ');

/** What the server does with the commands. */
function applied(items, acts) {
  return acts.reduce((all, act) => {
    if (act.do === 'replace') return all.map((item) => (item.id === act.item ? act.what : item));
    const others = all.filter(({ id }) => id !== act.item);
    if (act.do === 'remove') return others;
    const after = others.findIndex(({ id }) => id === act.after);
    assert.ok(act.after === undefined || after >= 0, `${act.after} is on the agenda`);
    const at = act.do === 'add' && act.after === undefined ? others.length : after + 1;
    return [...others.slice(0, at), act.what ?? all.find(({ id }) => id === act.item), ...others.slice(at)];
  }, items);
}

const importing = (items, numbers, more) =>
  importActs(
    items,
    { deck: 'd', name: 'Talk', count: 9, images: new Map(numbers.map((n) => [n, image(n)])), ...more },
    pick,
  );

test('an import that stops after any command is completed by repeating it', () => {
  const agenda = [vote('a'), vote('b')];
  const acts = importing(agenda, [1, 2, 3], { after: 'a' });
  for (let done = 0; done <= acts.length; done++) {
    const partial = applied(agenda, acts.slice(0, done));
    const rest = importing(partial, [1, 2, 3], { after: 'a' });
    assert.equal(rest.length, acts.length - done);
    assert.equal(ids(applied(partial, rest)), 'a d-1 d-2 d-3 b');
  }
});

test('further pages go to their place by number, also at the start of the agenda', () => {
  const agenda = [page(3), vote('a'), page(5), vote('b')];
  assert.equal(
    ids(applied(agenda, importing(agenda, [1, 2, 3, 4, 5, 6], { after: 'b' }))),
    'd-1 d-2 d-3 d-4 a d-5 d-6 b',
  );
  assert.equal(itemsAfterImport(agenda, 'd', [1, 2, 3], 3), 5);
});

test('a new name changes only the titles that were generated', () => {
  const agenda = [page(1, { title: 'Welcome' }), page(2, { speaker_note: 'Pause' })];
  assert.equal(deckName(agenda, pick), 'Talk');
  assert.deepEqual(applied(agenda, importing(agenda, [1], { name: 'Final' })), [
    agenda[0],
    { ...agenda[1], title: 'Final (2)' },
  ]);
});

test('adjacent pages share one row', () => {
  const agenda = [vote('a'), page(1), page(2), page(3), vote('b'), page(4)];
  const rows = agendaRows(agenda, ({ deck }) => deck);
  assert.deepEqual(rows.map(ids), ['a', 'd-1 d-2 d-3', 'b', 'd-4']);
});

/** An import of a file of five pages that has opened. */
function openedImport(agenda, selected, replaces) {
  const items = Object.fromEntries(agenda.map((item) => [item.id, item]));
  const desk = { state: { items, order: Object.keys(items), stage: {} }, ui: { selected } };
  const job = new DeckImport(desk, { name: 'Talk.pdf' }, replaces, () => {});
  return Object.assign(job, { count: 5, range: { from: 1, to: 5 } });
}

test('a new deck follows the whole of the selected deck', () => {
  const agenda = [vote('a'), page(1), vote('b'), page(2), vote('c')];
  assert.deepEqual(
    ['a', 'd-1', 'd-2'].map((selected) => openedImport(agenda, selected).after),
    ['a', 'd-2', 'd-2'],
  );
});

test('a new version leaves out deleted pages unless they are asked for, and names those that it appends', () => {
  const job = openedImport([page(2), page(4)], 'd-2', 'd');
  assert.deepEqual([job.selection(), job.missing], [[2, 4, 5], { omitted: [1, 3], appended: [5] }]);
  job.adds_omitted = true;
  assert.deepEqual(job.selection(), [1, 2, 3, 4, 5]);
  Object.assign(job, { adds_omitted: false, range: { from: 3, to: 3 } });
  assert.deepEqual(job.selection(), [3]);
});

test('padding or a web page may follow the end of a PDF, but not half an update', async () => {
  function read(tail) {
    const bytes = new TextEncoder().encode(`%PDF-1.4\n%%EOF\r\n${tail}`);
    return readPdf({ name: 'a.pdf', size: bytes.length, arrayBuffer: async () => bytes.buffer });
  }
  for (const tail of ['\0'.repeat(5000), '<p>Thank you</p>'.repeat(200)])
    assert.equal((await read(tail)).length, 16 + tail.length);
  for (const length of [10, 5000])
    await assert.rejects(read(`7 0 obj\n<<>>stream\n${'x'.repeat(length)}`), { key: 'deck_damaged' });
});

/** Renders three pages with a renderer that never finishes the second, and calls `onHang` then. */
function renderWithHang(signal, onHang) {
  const seen = { pages: [], closed: false };
  const openPdf = () => ({
    pages: Promise.resolve(3),
    render: (number) => new Promise((resolve) => (number === 2 ? queueMicrotask(onHang) : resolve({}))),
    close: () => (seen.closed = true),
  });
  const job = { signal, choose: () => [1, 2, 3], onPage: (number) => seen.pages.push(number) };
  return { seen, done: renderPages(openPdf, new Uint8Array(), job) };
}

test('a page that takes 30 seconds stops the renderer and is named', async (t) => {
  let last;
  t.mock.method(globalThis, 'setTimeout', (fire, delay_ms) => void (last = { fire, delay_ms }));
  const { seen, done } = renderWithHang(new AbortController().signal, () => last.fire());
  await assert.rejects(done, { key: 'deck_page_timeout', args: { page: 2, seconds: 30 } });
  assert.equal(last.delay_ms, 30_000);
  assert.deepEqual(seen, { pages: [1], closed: true });
});

test('cancelling stops the renderer in the middle of a page', async () => {
  const job = new AbortController();
  const { seen, done } = renderWithHang(job.signal, () => job.abort());
  await assert.rejects(done, { key: 'cancel' });
  assert.deepEqual(seen, { pages: [1], closed: true });
});
