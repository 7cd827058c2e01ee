import test from 'node:test';
import assert from 'node:assert/strict';
import { countRound } from '../../recount/round.js';
import { replay } from '../../recount/replay.js';
import { agenda, ballot, close, open } from './small_log.js';

/** @param {Record<string, unknown>[]} events @param {object} [vote] changes to the agenda's vote */
function recount(events, vote) {
  const items = [{ ...agenda.items[1], ...vote }],
    first = {
      type: 'workshop',
      code: '482913',
      format: 4,
      agenda: { ...agenda, items, settings: { admission: 'cards' } },
    };
  const book = replay([first, ...events].map((event, i) => JSON.stringify({ entry: i + 1, ...event })).join('\n'));
  assert.deepEqual([book.newer, book.faults], [0, []]);
  const item = /** @type {import('../../recount/replay.js').Item} */ (book.items.get('first'));
  return { book, reasons: book.refusals.map(({ reason }) => reason), result: countRound(item, item.rounds[0]) };
}

/** @param {string} participant @param {number} card @param {object} [more] */
const claim = (participant, card, more) => ({ type: 'join', participant, card, generation: 1, group: 'g1', ...more });
const cards = { type: 'cards', count: 4 };

test('a card is claimed once for each generation, also behind a locked door', () => {
  const { book, reasons } = recount([
    cards,
    { type: 'cards', count: 1, group: 'g2' },
    { type: 'cards', count: 1996 },
    { type: 'lock' },
    claim('p1', 1),
    claim('p2', 1),
    claim('p1', 2),
    claim('p2', 6),
    claim('p2', 5),
    { type: 'join', participant: 'p2', group: 'g1' },
    { type: 'reissue', card: 1 },
    claim('p2', 1),
    claim('p2', 1, { generation: 2, group: undefined }),
    { type: 'agenda', what: { settings: { admission: 'open' } } },
    { type: 'agenda', what: { settings: { group_limit: 7 } } },
  ]);
  assert.equal(
    reasons.join(' '),
    'bad-act card-used bad-message wrong-card bad-message card-needed card-revoked bad-act',
  );
  assert.equal(book.participants, 1);
});

test('a round has no more voters than claimed cards, and no show of hands', () => {
  const hands = { type: 'hands', item: 'first', option: 'A', count: 9 };
  const { reasons, result } = recount([
    cards,
    claim('p1', 1),
    open,
    ballot('v1', 'A'),
    ballot('v2', 'A'),
    hands,
    ballot('v1', 'B'),
  ]);
  assert.deepEqual(reasons, ['card-needed', 'bad-act']);
  assert.deepEqual(result?.scores, { A: '0', B: '1' });
});

test('turnout and quorum follow the cards that are valid at the close', () => {
  const voting = [cards, claim('p1', 1), claim('p2', 2), open, ballot('v1', 'A'), ballot('v2', 'A')],
    revoke = { type: 'revoke', card: 4 },
    vote = { params: { eligible: 'cards', quorum: '2/3' } };
  const turnout = (/** @type {Record<string, unknown>[]} */ ...last) => {
    const { result } = recount([...voting, ...last], vote);
    return [result?.turnout.turnout, result?.turnout.quorum_met];
  };
  assert.deepEqual(turnout(revoke, close), ['2/3', true]);
  assert.deepEqual(turnout(close, revoke), ['1/2', false]);
});

test('a named vote needs a valid card instead of a name', () => {
  const { reasons } = recount(
    [cards, claim('p1', 1), claim('p2', 2), open, { type: 'revoke', card: 2 }, ballot('p1', 'A'), ballot('p2', 'A')],
    { secrecy: 'named' },
  );
  assert.deepEqual(reasons, ['card-needed']);
});

test('questions have ids of their own, and an idea must name a category', () => {
  const categories = ['good', 'bad'].map((id) => ({ id, name: id })),
    idea = (/** @type {string} */ id) => ballot('v1', id, { ballot: { words: ['an idea'], categories: [id] } });
  const { book, reasons } = recount(
    [
      ...[cards, claim('p1', 1), { type: 'questions', mode: 'open' }],
      ...['a1', 'a2'].map((voter) => ({ type: 'ask', voter, id: open.id, text: 'Why?' })),
      ...[
        open,
        idea('good'),
        idea('other'),
        { type: 'categorise', item: 'first', options: ['an idea'], category: 'bad' },
      ],
    ],
    { method: 'words', options: undefined, params: { categories } },
  );
  assert.deepEqual(reasons, ['invalid-ballot']);
  assert.equal(book.items.get('first')?.rounds[0].ballots.size, 1);
});
