// Seeded workshops around small votes of any method, as logs. Commands come at any moment, so the rules refuse many of them.

import { execFileSync } from 'node:child_process';

import { replay } from '../../../web/recount/replay.js';
import { describeVotes } from '../../../web/recount/results.js';
import { canonical } from '../../../web/test/unit/sealed_log.js';
import { runCommand } from '../../support/program.mjs';

const GROUPS = ['north', 'south', 'east', 'nobody'];
const VOTERS = 14;
const CATEGORIES = ['good', 'bad'];
const REASON_CATEGORIES = ['for:a', 'against:a'];

/** What held_votes.cpp prints: ballot files of every method with their results, and logs with theirs. */
export const serverCounts = () =>
  execFileSync(process.env.SAWT_HELD_VOTES, { encoding: 'utf8', maxBuffer: 2 ** 30 })
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

/** A linear congruential generator. @returns {(end: number) => number} */
function randomFrom(seed) {
  let state = Math.imul(seed, 0x9e3779b1);
  return (end) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * end);
  };
}

class Simulation {
  lines = [];
  round = 1;
  minute = 0;

  /** @param {object} file a ballot file, which gives the vote and its ballots @param {number} seed */
  constructor({ method, params, options, ballots }, seed) {
    this.below = randomFrom(seed);
    this.is_older = seed % 7 >= 5;
    const is_tables = method === 'sheets',
      { group_weights, group_mode, ...own } = params,
      secrecy = is_tables ? 'pseudonymous' : this.oneOf(['pseudonymous', 'pseudonymous', 'named', 'secret']);
    this.is_sealed = secrecy === 'secret' || (secrecy === 'pseudonymous' && !is_tables && !this.is_older);
    if (method === 'plurality' && !this.oneIn(3)) options = options.slice(0, 2);
    this.options = options;
    this.vote = { id: 'vote', kind: 'vote', title: 'Sample', method, secrecy, params: own };
    if (secrecy !== 'secret' && !is_tables && method !== 'number' && group_weights)
      Object.assign(own, { group_weights }, group_mode && { group_mode });
    if (options.length > 0) this.vote.options = options.map((id) => ({ id, text: `Option ${id}` }));
    if (!is_tables && this.oneIn(4)) Object.assign(own, { eligible: 5 + this.below(15), quorum: '1/2' });
    if (method === 'words' && this.oneIn(2)) own.categories = CATEGORIES.map((id) => ({ id, name: id }));
    else if (method === 'words' && secrecy === 'secret') {
      own.reasons = { vote: 'another' };
      Object.assign(this.vote, { role: 'reasons', as: 'cards' });
    }
    this.categories = own.reasons ? REASON_CATEGORIES : CATEGORIES;
    if (method === 'plurality' && options.length === 2) this.chooseMotion();
    else if (!is_tables && method !== 'number' && !own.reasons && this.oneIn(2)) this.vote.decides = !this.oneIn(5);
    // An invalid ballot stays in the log as long as it is an object of moderate size.
    this.ballots = [{}, ...ballots.filter((ballot) => JSON.stringify(ballot).length < 2000)];
    this.ballots = this.ballots.map((ballot) =>
      Object.fromEntries(Object.entries(ballot).filter(([name]) => !['group', 'voter', 'n', 'weight'].includes(name))),
    );
    this.add('workshop', {
      code: '482913',
      format: this.is_older ? 7 : 11,
      agenda: {
        ...{ sawt: 1, title: 'Sample', languages: ['en'], items: [this.vote] },
        groups: GROUPS.map((id) => ({ id, name: id })),
        settings: { group_limit: 1 + this.below(3), group_required: false },
      },
    });
  }

  oneIn = (n) => this.below(n) === 0;
  oneOf = (list) => list[this.below(list.length)];

  chooseMotion() {
    if (!this.oneIn(3)) this.vote.in_favour = this.oneOf(this.options);
    else this.vote.options.forEach((option, at) => (option.text = ['Yes', 'No'][at]));
  }

  add(type, fields) {
    if (this.oneIn(8)) this.minute += 1;
    const at = new Date(Date.UTC(2026, 10, 24, 8, this.minute)).toISOString().replace('.000', '');
    this.lines.push(canonical(JSON.parse(JSON.stringify({ ...fields, type, at, entry: this.lines.length + 1 }))));
  }

  command(type, fields) {
    this.add(type, { by: 'facilitator', id: `command-${this.lines.length}`, item: 'vote', ...fields });
  }

  groupOf = (voter) => (voter === VOTERS - 1 ? undefined : GROUPS[[0, 1, 0, 1, 2, 0][voter % 6]]);
  join = (voter) => this.add('join', { participant: `v${voter}`, group: this.groupOf(voter), name: 'Sample name' });

  someBallot() {
    const ballot = { ...this.oneOf(this.ballots) };
    if ((this.vote.params.categories || this.vote.params.reasons) && Array.isArray(ballot.words))
      ballot.categories = ballot.words.map(() => this.oneOf(this.categories));
    return ballot;
  }

  /** @returns {string} the voter */
  cast() {
    const number = this.below(VOTERS),
      where = { item: 'vote', round: this.round, voter: `v${number}`, channel: this.oneIn(9) ? 'tablet' : 'phone' },
      ballot = this.someBallot(),
      id = `ballot-${this.lines.length}`;
    if (this.vote.secrecy === 'secret') this.add('sealed', { ...where, once: id, sealed: 'AAAA' });
    else if (this.is_sealed) this.add('sealed', { ...where, once: id, sealed: 'AAAA', group: this.groupOf(number) });
    else if (this.vote.method === 'sheets')
      this.add('ballot', {
        ...where,
        id,
        ballot,
        voter: `table-${this.options.includes(ballot.table) ? ballot.table : 'x'}`,
      });
    else this.add('ballot', { ...where, id, ballot, group: this.groupOf(number) });
    return where.voter;
  }

  /** @param {string[]} voters of the round */
  correct(voters) {
    const texts = this.ballots
        .flatMap(({ words }) => words ?? [])
        .filter((text) => typeof text === 'string' && text)
        .map((text) => (this.vote.params.reasons ? `${this.oneOf(REASON_CATEGORIES)} ${text}` : text)),
      some = (list) => [this.oneOf(list), this.oneOf(list)].slice(this.below(2)),
      option = this.oneOf(this.options);
    const commands = [
      ['exclude', { since: 5, without: voters.length > 0 ? [...new Set(some(voters))] : undefined }],
      ['stands', { round: 1 + this.below(this.round) }],
      ['lock', { item: undefined }],
      [this.oneIn(4) ? 'void' : 'restore', { text: 'A sample reason' }],
    ];
    if (option)
      commands.push(
        ['void', { option, text: 'A sample reason' }],
        ['hands', { option, count: this.below(4) }],
        ...Array.from({ length: 5 }, (_, at) => [
          'tiebreak',
          { options: some(this.options), mode: at < 2 ? 'add-places' : undefined },
        ]),
      );
    const numbers = this.ballots.flatMap(({ number }) => (number === undefined ? [] : String(number)));
    if (numbers.length > 0)
      for (const end of ['min', 'max', 'min', 'max', 'min', 'max', undefined])
        commands.push(['limit', end ? { [end]: this.oneOf(numbers) } : {}]);
    if (this.vote.method === 'words' && texts.length > 0)
      commands.push(
        ['cover', { word: this.oneOf(texts), text: 'A sample reason' }],
        ['uncover', { word: this.oneOf(texts) }],
        ['part', { options: some(texts) }],
        ['categorise', { options: some(texts), category: this.oneOf(this.categories) }],
        ...Array.from({ length: 4 }, () => ['merge', { options: [this.oneOf(texts), ...some(texts)] }]),
      );
    this.command(...this.oneOf(commands));
    if (this.vote.method === 'words' && texts.length > 0 && this.oneOf([true, false])) this.useBoard(texts);
    else if (this.vote.method === 'words' && texts.length > 1)
      this.command('merge', { options: [this.oneOf(texts), this.oneOf(texts)] });
  }

  /** Valid and invalid steps on the board. @param {string[]} texts */
  useBoard(texts) {
    const { categories, reasons } = this.vote.params ?? {};
    for (const command of ['flipchart', 'sort', 'sort', 'sort', 'retitle'])
      this.command(command, {
        ...(this.oneOf([true, true, false]) && { options: [this.oneOf([...texts, 'On paper'])] }),
        what: {
          from: this.oneOf(['', '', '', 'a', '1']),
          topic: this.oneOf(['', 'a', 'a', '1', '2']),
          title: this.oneOf(['', '', ' A  title', this.oneOf(texts)]),
          ...((categories || reasons) && { category: this.oneOf(this.categories) }),
          [this.oneOf(['new', 'new', 'new', 'remove'])]: true,
        },
      });
  }

  /** Many of these are refused: for an invalid paper, a step backwards, or the assistant. */
  handlePiles() {
    const paper = () =>
      this.vote.secrecy === 'secret'
        ? { sealed: 'AAAA' }
        : {
            group: this.groupOf(this.below(VOTERS)),
            ...(this.is_sealed
              ? { sealed: 'AAAA' }
              : { ballot: this.oneIn(4) ? { spoiled: true } : this.someBallot() }),
          };
    for (let left = 8; left > 0; left--) {
      const state = this.oneOf(['typing', 'ready', 'added', 'added', 'withdrawn']),
        has_papers = state === 'ready' || (state === 'added' && !this.oneIn(3));
      this.command('pile', {
        round: this.round,
        pile: `p${this.below(3)}`,
        state,
        count: 2,
        ...(has_papers && { channel: 'paper', papers: [paper(), paper()] }),
        ...(this.oneIn(5) && { by: 'assistant' }),
      });
    }
  }

  /** Lists the ballots that the recount expects, among entries that it does not. If it is wrong, the server's list differs. */
  listAnonymousBallots() {
    const round = replay(this.log).items.get('vote').rounds[this.round - 1],
      groups = [...(round.to_list ?? [])].flatMap(([group, n]) => Array(n).fill(group)),
      earlier = Array.from({ length: this.round > 1 ? VOTERS : 0 }, (_, at) => at + 1),
      draw = (list) => list.splice(this.below(list.length), 1)[0];
    for (let n = 1; groups.length > 0; n++) {
      const entry = {
        ...{ item: 'vote', round: this.round, n, code: `7K2M-${1000 + n}`, ballot: this.someBallot() },
        ...{ close: round.closed, group: draw(groups) || undefined },
        before: this.vote.method === 'delphi' && !this.oneIn(5) ? draw(earlier) : undefined,
      };
      const spare = [...GROUPS, 'others'].filter((group) => group !== entry.group && !groups.includes(group));
      if (this.oneIn(12)) this.add('opened', { ...entry, ballot: {}, close: round.closed - 1 });
      if (this.oneIn(12) && spare.length > 0) this.add('opened', { ...entry, ballot: {}, group: this.oneOf(spare) });
      if (this.oneIn(30)) this.command(this.oneOf(['open', 'reveal']));
      this.add('opened', entry);
    }
  }

  /** @param {boolean} closes @param {string[]} [voters] of a round that is reopened */
  holdRound(closes, voters = []) {
    const is_secret = this.vote.secrecy === 'secret';
    this.command('open', { sealed: this.is_sealed || undefined });
    const has_paper = ['plurality', 'approval', 'dots', 'seq_pav'].includes(this.vote.method) && this.oneIn(3);
    if (has_paper) this.command('paper', { round: this.round, mode: this.oneIn(4) ? 'only' : 'mixed' });
    for (let left = this.below(this.oneIn(3) ? 5 : 30); left > 0; left--)
      if (this.oneIn(12)) this.correct(voters);
      else if (this.oneIn(11)) this.join(this.below(VOTERS));
      else voters.push(this.cast());
    if (has_paper) this.handlePiles();
    if (!closes) return;
    this.command('close', { voters: this.oneIn(2) ? { all: 12, groups: { north: 6, south: 4, none: 1 } } : undefined });
    for (let n = 1; is_secret && n <= new Set(voters).size + (has_paper ? 6 : 0); n++)
      this.add('opened', { item: 'vote', round: this.round, n, code: `7K2M-${1000 + n}`, ballot: this.someBallot() });
    if (this.is_sealed && !is_secret) this.listAnonymousBallots();
    for (let left = this.below(8); left > 0; left--) this.correct(voters);
    if (this.is_older || !this.oneIn(3)) return;
    if (this.oneIn(6)) for (const type of ['archive', 'unarchive']) this.command(type, { item: undefined });
    this.holdRound(true, voters);
  }

  get log() {
    return this.lines.map((line) => `${line}\n`).join('');
  }

  /** A round that is tied now, with its decision. */
  findTie() {
    const { rounds } = describeVotes(replay(this.log)).find(({ id }) => id === 'vote') ?? { rounds: [] },
      at = rounds.findIndex(({ result }) => result?.decision?.is === 'tied');
    return at < 0 ? undefined : { round: at + 1, ...rounds[at].result.decision };
  }

  /** Most runoffs are between the tied options. The others must settle nothing. */
  holdRunoffs() {
    for (let number = 1; number <= 3; number++) {
      const item = `runoff-${number}`,
        tie = this.oneIn(6) ? undefined : this.findTie(),
        ids = tie?.open ?? this.options.filter(() => !this.oneIn(3));
      if (ids.length < 2 || (!tie && !this.oneIn(4))) continue;
      const what = {
        ...{ id: item, kind: 'vote', title: 'Sample runoff', method: 'approval' },
        params: { seats: tie && !this.oneIn(4) ? tie.places : 1 + this.below(2) },
        options: ids.map((id) => ({ id, text: id })),
        runoff_of: { item: 'vote', round: tie?.round ?? 1 + this.below(this.round) },
        results: this.oneOf(['live', 'hidden']),
      };
      this.command('add', { item: undefined, what });
      this.command('open', { item });
      for (let voter = this.below(7); voter > 0; voter--)
        this.add('ballot', {
          item,
          round: 1,
          voter: `v${voter}`,
          id: `ballot-${this.lines.length}`,
          channel: 'phone',
          ballot: { approve: [this.oneOf(ids)] },
        });
      this.command('close', { item });
      for (let left = 1 + this.below(3); left > 0; left--)
        this.command(this.oneOf(['reveal', 'reveal', 'reveal', 'hide', 'open', 'close', 'void']), {
          item,
          text: 'A sample reason',
        });
      if (this.oneIn(2)) this.correct([]);
    }
  }

  updateTables() {
    const source = { id: 'source', kind: 'vote', title: 'Sample', method: 'words' },
      options = [...this.vote.options.filter(() => !this.oneIn(4)), { id: 'added', text: 'Added' }];
    this.command('add', { item: undefined, what: source });
    this.command('update', { what: { based_on: { item: 'source', round: 1, options: [] }, options } });
  }

  play() {
    for (let voter = 0; voter < VOTERS; voter++) if (!this.oneIn(6)) this.join(voter);
    this.holdRound(true);
    if (this.vote.method === 'delphi' || this.oneIn(3)) {
      this.command('round');
      this.round += 1;
      this.holdRound(!this.oneIn(3));
    }
    if (this.vote.method === 'sheets') this.updateTables();
    else this.holdRunoffs();
    return this.log;
  }
}

/**
 * @param {object} file @param {number} seed
 * @returns {{log: string, results: object}} a log, and the results that the server gives for it
 */
export function simulateWorkshop(file, seed) {
  const log = new Simulation(file, seed).play(),
    { results, fault } = JSON.parse(runCommand(['verify', '-', '--json'], { input: log }).stdout);
  if (!results?.items) throw new Error(`seed ${seed}: the server cannot read the log: ${JSON.stringify(fault)}`);
  return { log, results };
}
