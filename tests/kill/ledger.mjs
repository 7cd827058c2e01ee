// What the voters and the facilitator know: what they asked for, and every receipt they were ever given. A log is held against it.

import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';

import { ballotCode, shortCode } from '../support/codes.mjs';

/**
 * @typedef {object} Asked one cast or act, under one id
 * @property {string} id
 * @property {string} by who asked
 * @property {string} item
 * @property {number} [round] of a cast
 * @property {object} [ballot] of a cast
 * @property {string} [code] of a cast, in the list at the close
 * @property {{entry: number, leaf: string, code: string}} [receipt]
 * @property {boolean} [refused] for good
 * @property {boolean} [is_adrift] it went unanswered at a node that may still add it to the log
 * @property {number} answers how often it was answered with a receipt
 * @property {number} flying how often it was sent in this life of the program and not answered yet
 */

export class Ledger {
  /** @type {Map<string, Asked>} */
  asked = new Map();
  #of = new Map(); // by whom -> what they asked, in that order
  complaints = [];
  receipts = 0;
  newest = 0; // of the entries that were acknowledged
  deaf = false; // what is told from now on does not count: the power is being cut

  /** @param {{has_nodes?: boolean}} [options] whether several servers share the log */
  constructor({ has_nodes = false } = {}) {
    this.has_nodes = has_nodes;
  }

  ask(wanted) {
    const asked = { answers: 0, flying: 0, ...wanted, ...(wanted.ballot && { code: ballotCode(wanted.id) }) };
    this.asked.set(wanted.id, asked);
    if (!this.#of.has(wanted.by)) this.#of.set(wanted.by, []);
    this.#of.get(wanted.by).push(asked);
    return asked;
  }

  of = (by) => this.#of.get(by) ?? [];

  /** The same id gets the same answer, however often and after any restart. */
  receipt({ id, entry, leaf, code }) {
    if (this.deaf || id === undefined) return; // a secret ballot from the voter's other connection has no id
    const asked = this.asked.get(id);
    if (!asked) return this.complaints.push(`a receipt for ${id}, which nobody sent`);
    asked.answers += 1;
    if (asked.refused) this.complaints.push(`${id} was refused, and acknowledged later`);
    asked.flying -= 1;
    if (!asked.receipt) {
      asked.receipt = { entry, leaf, code };
      this.receipts += 1;
      this.newest = Math.max(this.newest, entry);
    } else if (asked.receipt.entry !== entry || asked.receipt.leaf !== leaf || asked.receipt.code !== code) {
      this.complaints.push(`${id} was acknowledged as entry ${asked.receipt.entry}, and again as entry ${entry}`);
    }
  }

  /**
   * For good, unless `retry`: but while the same ballot is under way a second time, that one's answer is still to come.
   * @param {boolean} [is_overtaken] a receipt arrived on another connection meanwhile, so the server may have refused first
   */
  refused({ id, reason, retry }, is_overtaken = false) {
    if (this.deaf) return;
    const asked = this.asked.get(id);
    if (!asked) return this.complaints.push(`a refusal (${reason}) of ${id}, which nobody sent`);
    if (asked.receipt && !retry && !is_overtaken)
      this.complaints.push(`${id} was acknowledged, and refused later (${reason})`);
    asked.flying -= 1;
    asked.refused = !retry && !is_overtaken && asked.flying <= 0;
  }

  /** A new connection: what was sent on the old one is never answered. */
  begins(by) {
    for (const asked of this.of(by)) {
      if (this.has_nodes && asked.flying > 0) asked.is_adrift = true;
      asked.flying = 0;
    }
  }

  /** Sent, and the answer was lost: only asking again tells. */
  unknown = (by) => this.of(by).filter((asked) => !asked.receipt && !asked.refused);
}

/** The lines of a downloaded log that are entries: what follows them is the list of leaves and the signed checkpoint, which grow with the log. */
export const entriesOf = (text) => text.replace(/^\{"(?:first|key)":[^]*$/m, '');

const keyOf = ({ item, round }) => `${item}/${round}`;

/** @param {List} list */
const isIncomplete = ({ sealed, opened }) => opened.length < sealed.length;

const leafOf = (line) => createHash('sha256').update('\0').update(line).digest();

/**
 * @typedef {object} List what one close has to decrypt, and what it has listed so far
 * @property {string} key item/round
 * @property {object} close the entry that closed or annulled the round
 * @property {object[]} sealed each voter's last entry before it
 * @property {object[]} opened
 */

/**
 * A reader of logs who shares no code with the server, and remembers what earlier logs of the workshop showed. Every ballot is sealed,
 * so only a receipt tells who sent an entry, and only the list at the close tells what it says.
 */
export class Auditor {
  #text = '';
  #entries = []; // at their number - 1, with their leaves
  #first = new Map(); // a command's id or a ballot's `once` -> the number of its first entry
  #latest = new Map(); // item -> round
  #open = new Map(); // item -> round
  #counted = new Map(); // item/round -> voter -> the last entry cast while it was open
  /** @type {Map<number, List>} by the number of the closing entry */
  lists = new Map();
  /** @type {Map<string, List>} by item/round, while it is closed */
  #closed = new Map();
  /** @type {Map<string, number>} by item/round, the number of the entry that first reopened it */
  reopened = new Map();
  /** @type {Map<string, object>} by item/round, the entry with which Vote again annulled it */
  annulled = new Map();
  /** @type {Map<string, number>} by item/round, the hands that abstain */
  abstentions = new Map();
  /** @type {Map<string, number>} by item/round, the corrected number present; reopening clears it */
  present = new Map();

  get entries() {
    return this.#entries.length;
  }

  /** @param {string} wanted @returns {number} how many entries have that type */
  countOf = (wanted) => this.#entries.filter(({ type }) => type === wanted).length;

  /** Whether a close has yet to list some ballots. A running server must finish that by itself. */
  get is_listing() {
    return this.lists.values().some(isIncomplete);
  }

  /** Whether every round is closed and listed, so that the content of every counted ballot was checked. */
  get is_all_listed() {
    return this.#open.size === 0 && !this.is_listing;
  }

  /**
   * @param {string} download a log of the workshop, as downloaded or exported
   * @param {Ledger} ledger
   * @returns {{lost: string[], wrong: string[]}} receipts that the log does not bear out; whatever else does not fit
   */
  look(download, ledger) {
    const text = entriesOf(download);
    const lost = [],
      wrong = [...ledger.complaints.splice(0)];
    if (text !== '' && !text.endsWith('\n')) wrong.push('the last line has no end');
    if (!text.startsWith(this.#text)) {
      wrong.push('what an earlier log showed has changed or gone');
      this.#forget();
    }
    for (const line of text.slice(this.#text.length).split('\n').slice(0, -1)) this.#read(line, ledger, wrong);
    this.#text = text;

    const casts = [...ledger.asked.values()].filter(({ ballot }) => ballot),
      senders = this.#checkReceipts(ledger, lost, wrong),
      people = this.#peopleBehind(senders, wrong),
      unanswered = casts.filter(({ receipt }) => !receipt),
      by_code = new Map(casts.map((asked) => [asked.code, asked]));
    /** The casts that a counted entry can be. A node may add a refused one after a reopening, if it still had it. */
    const candidatesOf = (entry) => {
      if (senders.has(entry.number)) return [senders.get(entry.number)];
      const is_after_reopening = entry.number > this.reopened.get(keyOf(entry));
      return unanswered.filter(
        (asked) =>
          keyOf(asked) === keyOf(entry) &&
          asked.by === (people.get(entry.voter) ?? asked.by) &&
          (!asked.refused || (asked.is_adrift && is_after_reopening)),
      );
    };
    for (const voters of this.#counted.values())
      for (const entry of voters.values())
        if (candidatesOf(entry).length === 0) wrong.push(`entry ${entry.number} counts, but was refused or never sent`);
    this.#checkNumbersSent(casts, people, wrong);
    this.#lastOnesCount(senders, lost);
    for (const list of this.lists.values()) {
      checkList(list, by_code, candidatesOf, lost, wrong);
      // Another node may answer a repeated close before the list is complete.
      if (isIncomplete(list) && !ledger.has_nodes && ledger.asked.get(list.close.id)?.receipt)
        lost.push(`the close of ${list.key} was acknowledged, and its list is incomplete`);
    }
    return { lost, wrong };
  }

  /** By round: how many ballots count and, once they are listed, what each option got. */
  tallies() {
    return [...this.#counted].map(([key, voters]) => {
      const scores = {};
      for (const { ballot } of this.#closed.get(key)?.opened ?? []) {
        const { points = {}, choice } = ballot;
        for (const [option, value] of Object.entries(choice ? { [choice]: 1 } : points))
          scores[option] = (scores[option] ?? 0) + value;
      }
      return { key, ballots: voters.size + (this.abstentions.get(key) ?? 0), scores };
    });
  }

  #forget() {
    this.#text = '';
    this.#entries = [];
    for (const map of [
      this.#first,
      this.#latest,
      this.#open,
      this.#counted,
      this.lists,
      this.#closed,
      this.reopened,
      this.annulled,
      this.abstentions,
      this.present,
    ])
      map.clear();
  }

  #read(line, ledger, wrong) {
    const number = this.#entries.length + 1;
    let entry;
    try {
      entry = JSON.parse(line);
    } catch {
      entry = {};
    }
    if (entry.entry !== number) wrong.push(`line ${number} is not entry ${number}`);
    this.#entries.push(Object.assign(entry, { number, leaf: leafOf(line) }));
    const { id, once = id, type, item, round } = entry,
      key = keyOf(entry),
      is_open = round !== undefined && this.#open.get(item) === round;
    if (this.#first.has(once)) wrong.push(`${once} is entry ${this.#first.get(once)}, and again entry ${number}`);
    else if (once !== undefined) this.#first.set(once, number);
    const is_timer = type === 'close' && entry.by === 'countdown'; // the server makes up its id
    if (id !== undefined && !is_timer && !ledger.asked.has(id))
      wrong.push(`entry ${number} has an id that nobody sent`);

    if (type === 'round') this.#latest.set(item, Math.max(round, this.#latest.get(item) ?? 1));
    if (type === 'discard' && round === this.#latest.get(item) && !this.#counted.has(key))
      this.#latest.set(item, round - 1);
    if (type === 'open') this.#openRound(entry);
    if (type === 'void' && is_open) {
      this.annulled.set(key, entry);
      if (entry.then === 'repeat') this.#latest.set(item, round + 1);
    }
    if ((type === 'close' || type === 'void') && is_open) this.#closeRound(entry);
    if (type === 'attendance') this.present.set(key, entry.present);
    if (type === 'hands' && this.#open.has(item)) this.abstentions.set(`${item}/${this.#open.get(item)}`, entry.count);
    if (type === 'ballot') wrong.push(`entry ${number} is a ballot that is not sealed`);
    if (type === 'sealed' && is_open) this.#counted.get(key).set(entry.voter, entry); // a late one stays, and does not count
    if (type === 'opened') this.#list(entry, wrong);
  }

  #openRound(entry) {
    const { item, round, number } = entry,
      key = keyOf(entry),
      list = this.#closed.get(key);
    if (this.annulled.has(key) || round < this.#latest.get(item) || (list && isIncomplete(list))) return;
    if (list && !this.reopened.has(key)) this.reopened.set(key, number);
    if (!this.#counted.has(key)) this.#counted.set(key, new Map());
    this.#open.set(item, round);
    this.#closed.delete(key);
    this.present.delete(key);
  }

  #closeRound(close) {
    const key = keyOf(close),
      list = { key, close, sealed: [...this.#counted.get(key).values()], opened: [] };
    this.#open.delete(close.item);
    this.#closed.set(key, list);
    this.lists.set(close.number, list);
  }

  /** Every node lists a closed round, and the log keeps one entry for each place. */
  #list(entry, wrong) {
    const list = this.lists.get(entry.close);
    if (list?.key === keyOf(entry) && isIncomplete(list) && entry.n === list.opened.length + 1) list.opened.push(entry);
    else wrong.push(`entry ${entry.number} is not the next ballot of a list`);
  }

  /** @returns {Map<number, Asked>} the cast behind each sealed entry that has a true receipt */
  #checkReceipts(ledger, lost, wrong) {
    const senders = new Map();
    for (const asked of ledger.asked.values()) {
      const { id, by, ballot, receipt } = asked;
      if (!receipt) continue;
      const found = this.#entries[receipt.entry - 1],
        is_own = ballot ? found?.type === 'sealed' && keyOf(found) === keyOf(asked) : found?.id === id;
      if (!is_own || found.leaf.toString('base64') !== receipt.leaf || shortCode(found.leaf) !== receipt.code)
        lost.push(
          `${id} of ${by} was acknowledged as entry ${receipt.entry}, which is ${found ? 'another line' : 'not in the log'}`,
        );
      else if (senders.has(receipt.entry))
        wrong.push(`${id} and ${senders.get(receipt.entry).id} have receipts for the same entry`);
      else if (ballot) senders.set(receipt.entry, asked);
    }
    return senders;
  }

  /** @returns {Map<string, string>} who has each pseudonym, as far as receipts tell */
  #peopleBehind(senders, wrong) {
    const owners = new Map();
    for (const [number, { by, item }] of senders) {
      const { voter } = this.#entries[number - 1],
        known = owners.get(voter) ?? { by, item };
      if (known.by !== by || known.item !== item)
        wrong.push(`entry ${number} of ${by} on ${item} carries the pseudonym of ${known.by} on ${known.item}`);
      owners.set(voter, known);
    }
    return new Map([...owners].map(([voter, { by }]) => [voter, by]));
  }

  /** Nobody has more entries in a round than different ballots sent. */
  #checkNumbersSent(casts, people, wrong) {
    const sent = Map.groupBy(casts, (asked) => `${asked.by} on ${keyOf(asked)}`),
      logged = Map.groupBy(
        this.#entries.filter(({ type, voter }) => type === 'sealed' && people.has(voter)),
        (entry) => `${people.get(entry.voter)} on ${keyOf(entry)}`,
      );
    for (const [who, { length }] of logged)
      if (length > (sent.get(who)?.length ?? 0)) wrong.push(`${who} has ${length} entries, and sent fewer ballots`);
  }

  /** Of each voter, item and round, what counts is the last that was acknowledged, or something the voter sent that came after it. */
  #lastOnesCount(senders, lost) {
    for (const [number, { by }] of senders) {
      const entry = this.#entries[number - 1],
        counts = this.#counted.get(keyOf(entry))?.get(entry.voter)?.number ?? 0;
      if (counts < number)
        lost.push(`${by} has a receipt for entry ${number} on ${keyOf(entry)}, and entry ${counts} counts`);
    }
  }
}

/**
 * A list has only ballots as they were sent and, once it is complete, the last one of each voter.
 * @param {List} list
 * @param {Map<string, Asked>} by_code
 * @param {(entry: object) => Asked[]} candidatesOf
 * @param {string[]} lost @param {string[]} wrong
 */
function checkList(list, by_code, candidatesOf, lost, wrong) {
  const unclaimed = new Set();
  for (const { number, code, ballot } of list.opened) {
    const asked = by_code.get(code);
    if (!asked || keyOf(asked) !== list.key) wrong.push(`entry ${number} lists a ballot that nobody sent`);
    else if (!isDeepStrictEqual(ballot, asked.ballot))
      wrong.push(`entry ${number} holds another ballot than ${asked.by} sent`);
    unclaimed.add(asked);
  }
  if (isIncomplete(list)) return;
  // An entry without a receipt can be one of several casts, so it claims what the others have left.
  const entries = list.sealed.map((entry) => ({ ...entry, candidates: candidatesOf(entry) }));
  const peopleIn = ({ candidates }) => new Set(candidates.map(({ by }) => by)).size;
  for (const { number, candidates } of entries.sort((a, b) => peopleIn(a) - peopleIn(b)))
    if (!candidates.some((asked) => unclaimed.delete(asked)))
      lost.push(`the ballot of entry ${number} is not in the list of ${list.key} after entry ${list.close.number}`);
}

/**
 * Whether an auditor who is given a spoilt log notices: each kind of damage is done to the line of one receipt, or to the last listed
 * ballot. Every round must be closed.
 * @returns {string[]} the kinds that were missed; none where time ran out before there were two receipts to spoil
 */
export function missedDamage(text, ledger) {
  const lines = entriesOf(text).split('\n').slice(0, -1);
  const cast = [...ledger.asked.values()].filter(({ receipt, round }) => receipt && round !== undefined);
  const at = cast[cast.length >> 1]?.receipt.entry - 1;
  const other = cast.find(({ receipt }) => receipt.entry - 1 !== at)?.receipt.entry - 1;
  if (!(at >= 0 && other >= 0)) return [];
  const listed = lines.findLastIndex((line) => line.includes('"type":"opened"')),
    withListed = (change) => lines.with(listed, JSON.stringify({ ...JSON.parse(lines[listed]), ...change })),
    listed_entry = JSON.parse(lines[listed]),
    neighbour = cast.find((asked) => keyOf(asked) === keyOf(listed_entry) && asked.code !== listed_entry.code);
  const renumbered = (list) => list.map((line, i) => line.replace(/"entry":\d+/, `"entry":${i + 1}`));
  const spoil = {
    'a line dropped': () => lines.filter((_, i) => i !== at),
    'a line dropped and the rest renumbered': () => renumbered(lines.filter((_, i) => i !== at)),
    'the end dropped': () => lines.slice(0, Math.max(at, other)),
    'a line twice': () => renumbered([...lines, lines[at]]),
    'two lines exchanged': () =>
      renumbered(lines.map((line, i) => (i === at ? lines[other] : i === other ? lines[at] : line))),
    'a byte changed': () =>
      lines.map((line, i) => (i === at ? line.replace('"channel":"phone"', '"channel":"phune"') : line)),
    'a listed ballot changed': () => withListed({ ballot: { choice: 'never-cast' } }),
    'a listed code changed': () => withListed({ code: ballotCode('never-cast') }),
    ...(neighbour && {
      'another ballot of the round listed': () => withListed({ code: neighbour.code, ballot: neighbour.ballot }),
    }),
  };
  return Object.keys(spoil).filter((kind) => {
    const { lost, wrong } = new Auditor().look(
      spoil[kind]()
        .map((line) => `${line}\n`)
        .join(''),
      ledger,
    );
    return lost.length + wrong.length === 0;
  });
}
