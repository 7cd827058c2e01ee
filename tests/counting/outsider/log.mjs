// "FROM THE LOG TO THE BALLOTS" and "RESULTS BY GROUP" of counting-rules.txt: from the lines of log.jsonl to the results of
// every round.
import { count } from './count.mjs';
import { decisionOf } from './decision.mjs';
import { read } from './fraction.mjs';

const isVote = ({ kind }) => kind === 'vote';
const isOpening = ({ status, toOpen, ballots }) => status === 'closed' && ballots.length < toOpen;
const textsOf = (text) => Object.entries(typeof text === 'string' ? { '': text } : text).map(String);
const newRound = () => ({
  status: 'waiting',
  ballots: [],
  hands: new Map(),
  isVoid: false,
  voidOptions: new Set(),
});
/** Raised hands as ballots, each of a voter of its own. */
const handsOf = ({ hands }) =>
  [...hands].flatMap(([choice, n]) => Array.from({ length: n }, (_, i) => ({ choice, voter: `hand ${choice} ${i}` })));
const hasBallots = ({ ballots, hands, sealed }) => ballots.length > 0 || hands.size > 0 || sealed?.length > 0;

class Workshop {
  constructor({ agenda }) {
    this.groups = agenda.groups ?? [];
    this.settings = agenda.settings ?? {};
    this.items = agenda.items.map((item) => this.fresh(item));
    this.participants = new Map();
    this.secrecy = new Map(); // of items that were open, by id
    this.gathered = []; // [group, people], in the order in which groups join the others
    this.locked = false;
  }

  limit() {
    return this.settings.group_limit ?? 5;
  }

  /** How many are in each group now; those that stand apart already stay as they are. */
  settle(part = 1, before = Infinity) {
    const apart = this.gathered.filter(([, people]) => people >= this.limit());
    const peopleOf = (id) =>
      Math.floor(
        [...this.participants.values()].filter(({ group, chose }) => group === id && chose < before).length * part,
      );
    const fresh = [...this.groups.map(({ id }) => id), '']
      .filter((id) => !apart.some(([group]) => group === id))
      .map((id) => [id, peopleOf(id)])
      .sort(([, a], [, b]) => a - b);
    this.gathered = [...fresh, ...apart];
  }

  /** Nobody joins any more; with `since`, those who came at that entry or later are gone. */
  lock({ since, at }) {
    this.locked = true;
    for (const [id, { came, tablet }] of this.participants)
      if (since !== undefined && came >= since && !tablet) this.participants.delete(id);
    this.settle(1, this.newSince(at));
  }

  /** Who chose a group at this time or later is not counted in it. */
  newSince(at) {
    const since = Date.parse(at) - 60000;
    if (this.gathered.some(([, people]) => people >= this.limit())) return since;
    const newcomers = [...this.participants.values()].filter(({ chose }) => chose >= since);
    return newcomers.length > this.participants.size / 4 ? Infinity : since;
  }

  fresh(plan) {
    return {
      plan,
      rounds: isVote(plan) ? [newRound()] : [],
      weights: this.weights(),
    };
  }

  weights() {
    return Object.fromEntries(this.groups.filter(({ weight }) => weight != null).map((g) => [g.id, g.weight]));
  }

  /** Other members of the agenda; with items, all of them begin anew. */
  change({ items, ...head }) {
    const groups = head.groups ?? this.groups;
    const rounds = this.items.flatMap((it) => it.rounds);
    const last = rounds.flatMap((round) => [...new Map(round.ballots.map((one) => [one.voter, one])).values()]);
    const limit = ({ group_limit = 5 }) => group_limit;
    if (head.settings && limit(head.settings) < limit(this.settings) && rounds.some(hasBallots)) return;
    if (items) {
      if (this.participants.size > 0 || rounds.some(hasBallots) || rounds.some(({ status }) => status === 'open'))
        return;
      if (items.some((item) => this.isSettled(item))) return;
    } else {
      const chosen = new Set([...this.participants.values(), ...last].map(({ group }) => group));
      const isKept = ({ id, name }) =>
        groups.some((now) => now.id === id && textsOf(name).every((text) => textsOf(now.name).includes(text)));
      if (this.groups.some((group) => chosen.has(group.id) && !isKept(group))) return;
      const isSecret = ({ plan }) =>
        plan.secrecy === 'secret' && !this.secrecy.has(plan.id) && !plan.params?.group_weights;
      if (groups.some(({ weight }) => weight != null) && this.items.some(isSecret)) return;
    }
    Object.assign(this, { groups, settings: head.settings ?? this.settings });
    if (items) this.items = items.map((item) => this.fresh(item));
    for (const it of this.items) if (!this.secrecy.has(it.plan.id)) it.weights = this.weights();
  }

  find(id) {
    return this.items.find(({ plan }) => plan.id === id);
  }

  groupFits(group) {
    if (group) return this.groups.some(({ id }) => id === group);
    return this.groups.length === 0 || this.settings.group_required === false;
  }

  join({ participant, group, name, channel, entry, at }) {
    const before = this.participants.get(participant),
      tablet = channel === 'tablet';
    if (!this.groupFits(group) || (this.locked && !before && !tablet)) return;
    const came = before?.came ?? entry;
    this.participants.set(participant, {
      group: group ?? '',
      name: name?.trim() ? name : before?.name,
      came,
      chose: before?.group === (group ?? '') ? before.chose : Date.parse(at),
      tablet,
    });
  }

  ballot({ item, round, voter, group, ballot, entry }) {
    const it = this.find(item);
    if (!it || it.rounds.length !== round || it.rounds.at(-1).status !== 'open') return;
    const { secrecy, method } = it.plan;
    if (it.rounds.at(-1).sealed) return;
    if (method === 'sheets') {
      const newest = it.rounds.at(-1).ballots.findLast((one) => one.voter === voter);
      if (group || voter !== `table-${ballot.table}` || (ballot.after ?? 0) !== (newest?.entry ?? 0)) return;
      const edits = Object.entries(it.rounds.at(-1).edits ?? {});
      if (edits.some(([id, last]) => id.slice(0, -2) === ballot.table && ballot.seen >= 0 && ballot.seen < last))
        return;
    } else if (secrecy === 'secret' ? group : !this.groupFits(group)) return;
    if (secrecy === 'named' && !this.participants.get(voter)?.name) return;
    const one = { ...ballot, voter, group, entry };
    if (this.countOf(it, { ballots: [one] }).turnout.invalid !== '0') return;
    it.rounds.at(-1).ballots.push(one);
  }

  /** Only its place in the log matters to the count. */
  project({ item, round, option, base, was = {}, entry }) {
    const held = this.find(item)?.rounds[round - 1];
    if (!held || base !== (held.edits?.[option] ?? 0)) return;
    const sheet = held.ballots.findLast(({ table }) => table === option.slice(0, -2))?.sheets?.[option.at(-1) - 1];
    if (Object.entries(was).every(([name, text]) => text === (sheet?.[name]?.trim() ? sheet[name] : '')))
      held.edits = { ...held.edits, [option]: entry };
  }

  /** A ballot that nobody can read yet. */
  seal({ item, round, voter }) {
    const it = this.find(item);
    if (it?.rounds.length === round && it.rounds.at(-1).status === 'open') it.rounds.at(-1).sealed?.push(voter);
  }

  /** One of those that a closed secret round had, of nobody. */
  opened({ item, round, n, code, ballot }) {
    const it = this.find(item)?.rounds[round - 1];
    if (!it || !isOpening(it) || n !== it.ballots.length + 1 || code < (it.ballots.at(-1)?.code ?? '')) return;
    // One that could not be read is none, which a weight below 0 says.
    it.ballots.push({ ...(ballot ?? { weight: -1 }), voter: `${code} ${n}`, code });
  }

  act({ type, item, round, option, text, what, after, voters, count: raised, sealed, since, at }) {
    if (type === 'agenda') return this.change(what);
    if (type === 'lock') return this.lock({ since, at });
    if (type === 'unlock') return void (this.locked = false);
    const it = this.find(item);
    const now = it?.rounds.at(-1);
    if (type === 'add') {
      if (this.find(what.id) || this.isSettled(what) || (after && !this.find(after))) return;
      const place = after ? this.items.indexOf(this.find(after)) + 1 : this.items.length;
      this.items.splice(place, 0, this.fresh(what));
    } else if (!it) {
      return;
    } else if (type === 'move') {
      if (after === item || (after && !this.find(after))) return;
      this.items.splice(this.items.indexOf(it), 1);
      this.items.splice(after ? this.items.indexOf(this.find(after)) + 1 : 0, 0, it);
    } else if (type === 'replace' || type === 'remove') {
      if (now?.status === 'open' || it.rounds.some(hasBallots)) return;
      if (type === 'replace' && (what.id !== item || this.isSettled(what))) return;
      this.items.splice(this.items.indexOf(it), 1, ...(type === 'replace' ? [this.fresh(what)] : []));
    } else if (now) {
      this.actOnVote({ type, it, now, round, option, text, voters, sealed, at });
      if (type === 'hands') this.raise(it, now, option, raised);
    }
  }

  raise(it, now, option, raised) {
    const { method, options = [] } = it.plan;
    if (method !== 'plurality' || now.status !== 'open' || !options.some(({ id }) => id === option)) return;
    if (this.countOf(it, { ballots: [{ choice: option }] }).turnout.invalid !== '0') return;
    if (raised > 0) now.hands.set(option, raised);
    else now.hands.delete(option);
  }

  close(round, voters) {
    if (round.status === 'open') round.voters = voters?.all ?? this.participants.size;
    if (round.status === 'open' && round.sealed) {
      const many = new Set(round.sealed).size;
      round.toOpen = many < (this.settings.group_limit ?? 5) ? 0 : many;
      if (round.toOpen < many) round.withheld = [many, this.settings.group_limit ?? 5];
    }
    round.status = 'closed';
  }

  isSettled({ id, secrecy = 'pseudonymous' }) {
    return this.secrecy.has(id) && this.secrecy.get(id) !== secrecy;
  }

  actOnVote({ type, it, now, round, option, text, voters, sealed, at }) {
    const meant = it.rounds[(round ?? it.rounds.length) - 1];
    const namesGroups = this.groups.length > 0 && it.plan.secrecy !== 'secret' && it.plan.method !== 'sheets';
    const isUnsettled = () => namesGroups && this.gathered.every(([, people]) => people < this.limit());
    if (type === 'open') {
      const isOver = it.plan.secrecy === 'secret' && now.status === 'closed';
      if (meant !== now || now.isVoid || isOver || (sealed && it.plan.secrecy !== 'secret')) return;
      if (isUnsettled()) this.settle(1, this.newSince(at));
      if (sealed && now.status === 'waiting') now.sealed = [];
      now.status = 'open';
      delete now.voters;
      if (!this.secrecy.has(it.plan.id)) this.secrecy.set(it.plan.id, it.plan.secrecy ?? 'pseudonymous');
    }
    const closes = type === 'close' ? meant === now : type === 'void' && text && !option;
    if (closes && meant?.status === 'open' && isUnsettled()) this.settle(1 / 2);
    if (type === 'close' && meant === now && now.status !== 'waiting') this.close(now, voters);
    if (type === 'round' && now.status === 'closed') it.rounds.push(newRound());
    if (type === 'void' && text && meant && meant.status !== 'waiting' && !option) {
      meant.isVoid = true;
      this.close(meant, voters);
    }
    if (type === 'restore' && !option && meant) meant.isVoid = false;
    if (option && it.plan.options?.some(({ id }) => id === option)) {
      if (type === 'void' && text && meant?.status === 'closed') meant.voidOptions.add(option);
      if (type === 'restore') meant?.voidOptions.delete(option);
    }
  }

  paramsOf({ plan, weights }) {
    return { group_weights: weights, ...plan.params };
  }

  /** The result of { ballots } or { rounds } of an item; `more` are parameters in place of its own. */
  countOf(it, cast, more = {}) {
    const { plan } = it;
    const params = { ...this.paramsOf(it), ...more };
    const options = (plan.options ?? []).map(({ id }) => id);
    return count({ method: plan.method, options, params, ...cast });
  }

  resultsOf(it) {
    return it.rounds.map((round, i) => {
      const { status, voters = this.participants.size } = round;
      const hands = handsOf(round);
      const ballots = [...round.ballots, ...hands];
      const result = this.countOf(it, { ballots });
      if (i > 0 && it.plan.method === 'delphi' && !round.sealed)
        [result.shift] = this.countOf(it, { rounds: [it.rounds[i - 1], { ballots }] }).shifts;
      result.decision = decisionOf({ ...it.plan, params: this.paramsOf(it) }, result, round);
      const last = [...new Map(ballots.map((ballot) => [ballot.voter, ballot])).values()];
      const people = it.plan.params?.eligible ?? voters + hands.length;
      const could = it.plan.method === 'sheets' ? it.plan.options.length : people;
      const cast = round.sealed ? new Set(round.sealed).size + hands.length : last.length;
      if (round.sealed?.length > new Set(round.sealed).size)
        result.turnout.superseded = String(round.sealed.length - new Set(round.sealed).size);
      const told = { round: i + 1, status, ballots: cast, voters: Math.max(could, cast), result };
      if (this.groups.length > 0 && it.plan.secrecy !== 'secret' && it.plan.method !== 'sheets')
        this.tellGroups(told, it, last, hands.length);
      return told;
    });
  }

  /** Which groups stand together: the first of the order, as many as it takes. */
  together(ids, ballotsOf, hands) {
    const limit = this.limit();
    if (limit <= 1) return [];
    const place = (id) => this.gathered.findIndex(([group]) => group === id);
    const peopleIn = (id) => (this.gathered[place(id)]?.[1] ?? 0) + (id === '' && place(id) >= 0 ? hands : 0);
    const order = [...ids].sort((a, b) => place(a) - place(b));
    const isSmall = (id) => peopleIn(id) < limit || (ballotsOf(id) > 0 && ballotsOf(id) < limit);
    let many = order.findLastIndex(isSmall) + 1;
    const sum = (of) => order.slice(0, many).reduce((all, id) => all + of(id), 0);
    while (many < order.length && sum(ballotsOf) > 0 && Math.min(sum(ballotsOf), sum(peopleIn)) < limit) many += 1;
    return order.slice(0, many);
  }

  /** Nothing where all would stand together, or where a weighted total and the merged result could be solved for a group. */
  tellGroups(into, it, ballots, hands) {
    const of = (group) => ballots.filter((ballot) => (ballot.group ?? '') === group);
    const ids = this.groups.map(({ id }) => id);
    for (const { group = '' } of ballots) if (!ids.includes(group)) ids.push(group);
    const merged = this.together(ids, (id) => of(id).length, hands);
    if (this.limit() > 1 && merged.length === ids.length) return;
    const { group_weights: weights = {}, group_mode: mode } = this.paramsOf(it);
    const weighing = merged.filter((id) => of(id).length > 0);
    const weightOf = (id) => String(read(weights[id] ?? 1));
    const isAlike = weighing.every((id) => weightOf(id) === weightOf(weighing[0]));
    if (weighing.length > 1 && (mode === 'share' || !isAlike)) return;
    const told = (id, groups) => {
      const own = groups.flatMap(of);
      const result = this.countOf(
        it,
        { ballots: own },
        { group_weights: {}, group_mode: 'multiplier', eligible: null },
      );
      return { id, ballots: own.length, result };
    };
    const alone = ids.filter((id) => !merged.includes(id)).map((id) => told(id || 'none', [id]));
    const isEmpty = merged.length === 1 && of(merged[0]).length === 0;
    const name = isEmpty ? merged[0] || 'none' : 'others';
    into.groups = merged.length > 0 ? [...alone, told(name, merged)] : alone;
  }
}

/** Round by round, the results of every vote of a log. */
export function recount(lines) {
  const entries = lines
    .map((line) => JSON.parse(line))
    .filter(({ type }) => type !== 'leaves' && type !== 'checkpoint');
  const workshop = new Workshop(entries[0]);
  const seen = new Set();
  let archived = false;
  for (const entry of entries.slice(1)) {
    const isBallot = entry.type === 'ballot';
    const name = JSON.stringify([entry.id, isBallot ? entry.voter : null]);
    if (entry.id && seen.has(name)) continue;
    seen.add(name);
    if (entry.type === 'format' && entry.version > 3) throw new Error('the log needs newer rules');
    if (entry.type === 'unarchive') archived = false;
    if (archived || entry.type === 'format' || entry.type === 'unarchive') continue;
    if (entry.type === 'archive')
      archived = workshop.items.every(({ rounds }) => !rounds.some((one) => one.status === 'open' || isOpening(one)));
    else if (isBallot) workshop.ballot(entry);
    else if (entry.type === 'sealed') workshop.seal(entry);
    else if (entry.type === 'opened') workshop.opened(entry);
    else if (entry.type === 'join') workshop.join(entry);
    else if (entry.type === 'project') workshop.project(entry);
    else workshop.act(entry);
  }
  return workshop.items
    .filter(({ rounds }) => rounds.length > 0)
    .map((it) => ({ id: it.plan.id, rounds: workshop.resultsOf(it) }));
}
