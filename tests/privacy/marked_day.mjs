// A day in which every kind of private input has a marker of its own.

import assert from 'node:assert/strict';

import { planChanges } from '../plan/plan_fields.mjs';
import { changesOf } from '../plan/register.mjs';
import { agendaOf, poll } from '../support/agenda.mjs';

/** Who may read a marker, from the widest circle to the narrowest. Each may also read those before it. */
export const CIRCLES = ['room', 'publishing', 'organisers', 'auditors', 'signed log'];

const PEOPLE = [0, 1, 2, 3, 4, 5];
const DAY = '2026-01-15';
const PROJECT = 'project/tables/1/1-2';
const from = (item, option) => [{ item, round: 1, options: [option] }];
const written = (id, more) => poll(id, { method: 'words', as: 'cards', options: undefined, ...more });

/** @param {boolean} has_cards */
export const markedAgenda = (has_cards) =>
  agendaOf([{ id: 'start', kind: 'slide', title: 'Sample' }], {
    languages: ['en', 'fr'],
    settings: has_cards ? { admission: 'cards' } : {},
  });

export class MarkedDay {
  /** `public_until` is the entry that hid a text which had been on a ballot. @type {Map<string, {pattern: RegExp, circle: string, public_until?: number}>} */
  markers = new Map();
  /** @type {{item: string, round: number}[]} */
  rounds = [];
  /** The queries of versions and reports. Some are from before a text was hidden. @type {string[]} */
  fixed_plans = [];
  #voters = [];
  #ids = 0;
  #entry = 0;

  /** @param {import('./world.mjs').World} world with its `desk` connected @param {boolean} has_cards */
  constructor(world, has_cards) {
    Object.assign(this, { world, has_cards });
  }

  /** @param {string} kind @param {string} circle the widest that may read it @returns {string} the text to enter */
  #mark(kind, circle, text = `zq${kind.replace(/\W/g, '')}qz`, pattern = new RegExp(text, 'i')) {
    this.markers.set(kind, { pattern, circle });
    return text;
  }

  /** Found with any grouping of its digits. */
  #markNumber = (kind, circle, digits) =>
    this.#mark(kind, circle, digits, new RegExp(`(?<![\\w.])${[...digits].join('[,\\s]?')}(?!\\w)`));

  async #send(line, message) {
    const answer = await this.world.ask(line, { id: `message-${this.#ids++}`, ...message });
    assert.equal(answer.type, 'receipt', JSON.stringify([message, answer]));
    this.#entry = answer.entry;
    return answer;
  }

  act = (command, fields) => this.#send(this.world.desk, { type: 'act', do: command, ...fields });
  #hide = (item, word) => this.act('cover', { item, word, text: 'Sample reason' });

  #register = (set) => this.act('register', { base: this.#entry, set });

  /** Records a version and issues a report. */
  async #fixPlan() {
    const number = this.fixed_plans.length / 2 + 1;
    await this.#register({ approve: { number, body: 'Sample board', date: DAY } });
    await this.#register({ issue: { number, from: DAY, to: DAY } });
    this.fixed_plans.push(`version=${number}`, `report=${number}`);
  }

  async #hold(what, ballots, { reveals = true } = {}) {
    const item = what.id;
    await this.act('add', { what });
    await this.act('open', { item });
    for (const [at, ballot] of ballots.entries())
      await this.#send(this.#voters[at % PEOPLE.length], { type: 'cast', item, round: 1, ballot });
    await this.act('close', { item });
    if (reveals) await this.act('reveal', { item });
    this.rounds.push({ item, round: 1 });
  }

  /** Marks that the room could read these until that command. */
  #wasPublic({ entry }, ...kinds) {
    for (const kind of kinds) this.markers.get(kind).public_until = entry;
  }

  async run() {
    await this.#join();
    await this.#prepare();
    await this.#choosePriorities();
    await this.#writeProjects();
    await this.#writePlan();
    await this.#revisePlan();
    await this.#askQuestions();
    await this.#voteInSecret();
    await this.act('show', { view: 'plan', face: this.has_cards ? 'adopted' : 'picture' });
  }

  async #join() {
    const { world } = this,
      key = world.keys.facilitator;
    let hellos;
    if (this.has_cards) {
      await this.act('cards', { count: PEOPLE.length });
      const { cards } = JSON.parse((await world.http('GET', '/api/workshops/CODE/cards', { key })).text),
        rows = [{ card: 1, name: this.#mark('participant list', 'organisers') }];
      await world.http('POST', '/api/workshops/CODE/roster', { key, body: { edition: 0, rows } });
      hellos = cards.map(({ code }) => ({ card: code }));
    } else {
      hellos = PEOPLE.map(() => ({ name: this.#mark('name', 'auditors') }));
    }
    for (const hello of hellos) this.#voters.push(await world.connect({ role: 'voter', ...hello }));
  }

  async #prepare() {
    const speaker_note = this.#mark('speaker note', 'organisers'),
      outdated = { title: { fr: this.#mark('outdated translation', 'organisers') } };
    await this.act('add', { what: { id: 'slide', kind: 'slide', title: 'Sample', speaker_note, outdated } });
    await this.act('show', { item: 'slide' });
    const answers = [
      this.#mark('replaced response', 'auditors'),
      ...PEOPLE.map(() => this.#mark('unrevealed response', 'publishing')),
    ];
    await this.#hold(
      written('poll'),
      answers.map((word) => ({ words: [word] })),
      { reveals: false },
    );
  }

  /** Three ideas are hidden after they became options, a title and the theme of a working group. */
  async #choosePriorities() {
    const secret = (kind) => this.#mark(kind, 'signed log'),
      [unused, kept, corrected, quoted] = [
        'hidden idea',
        'hidden option',
        'corrected option',
        'idea quoted in a title',
      ].map(secret);
    await this.#hold(
      written('ideas'),
      [unused, kept, corrected, quoted, 'fair'].map((word) => ({ words: [word] })),
      { reveals: false },
    );
    await this.act('agenda', { what: { translations: { [unused]: { fr: secret('translated idea') } } } });
    await this.#hide('ideas', unused);
    await this.act('reveal', { item: 'ideas' });
    const options = [
        { id: 'a', text: { en: kept, fr: secret('translated option') }, from: from('ideas', kept) },
        { id: 'b', text: corrected, from: from('ideas', corrected) },
        { id: 'c', text: 'Fair' },
      ],
      outdated = { 'options/b/text': { fr: secret('outdated option') } },
      rules = {
        method: 'approval',
        params: { seats: 2 },
        decides: true,
        role: 'priorities',
        based_on: from('ideas', kept)[0],
      };
    await this.#hold(
      poll('priorities', { ...rules, title: `After ${quoted}`, options, outdated }),
      PEOPLE.map(() => ({ approve: ['a', 'b'] })),
    );
    const tables = options.map(({ id, text }) => ({ id, text, from: from('priorities', id) }));
    await this.act('add', { what: poll('carried', { method: 'sheets', options: tables }) });
    await this.act('open', { item: 'carried' });
    await this.act('update', {
      item: 'carried',
      what: { based_on: from('priorities', 'b')[0], options: tables.slice(1) },
    });
    await this.act('close', { item: 'carried' });
    await this.#fixPlan();
    this.#wasPublic(await this.#hide('ideas', kept), 'hidden option', 'translated option');
    this.#wasPublic(await this.#hide('ideas', corrected), 'corrected option');
    this.#wasPublic(await this.#hide('ideas', quoted), 'idea quoted in a title');
    await this.act('amend', { item: 'priorities', option: 'b', text: 'Laboratory' });
  }

  async #writeProjects() {
    const [what, lead] = ['hidden project', 'hidden answer'].map((kind) => this.#mark(kind, 'signed log')),
      tables = [{ id: '1', text: 'Laboratory', from: from('priorities', 'b') }],
      options = [
        { id: 'a', text: what, from: from('tables', '1-1') },
        { id: 'b', text: 'Tests', detail: lead, from: from('tables', '1-2') },
      ];
    await this.#hold(poll('tables', { method: 'sheets', options: tables }), [
      { table: '1', after: 0, sheets: [{ what }, { what: 'Tests', lead }] },
    ]);
    await this.#hold(poll('projects', { options, decides: true, role: 'projects' }), [{ choice: 'b' }]);
    await this.#register({ changes: changesOf({ subject: 'project/tables/1/1-1' }, { included: 'on' }) });
    await this.#fixPlan();
    const hide = (option, hidden) => this.act('project', { item: 'tables', option, base: 0, set: { hidden } });
    this.#wasPublic(await hide('1-1', true), 'hidden project');
    this.#wasPublic(await hide('1-2', ['lead']), 'hidden answer');
  }

  async #writePlan() {
    const draft = { 'strategy:background': this.#mark('earlier draft', 'signed log') },
      { entry } = await this.act('register', { base: 0, set: planChanges(draft) }),
      fields = [
        ...['vision', 'background', 'governance', 'risks', 'indicator/1/name'].map((name) => `strategy:${name}`),
        'objective/priorities/b:description',
        'project/tables/1/1-2:funding/1/name',
      ],
      set = Object.fromEntries(fields.map((field) => [field, this.#mark(`plan ${field}`, 'organisers')]));
    set['project/tables/1/1-2:funding/1/amount'] = this.#markNumber('plan amount', 'organisers', '7351942');
    await this.act('register', { base: entry, set: planChanges(set) });
  }

  async #revisePlan() {
    const text = (kind) => this.#mark(`plan ${kind}`, 'organisers'),
      number = (kind, digits) => this.#markNumber(`plan ${kind}`, 'organisers', digits),
      indicator = { subject: 'strategy', indicator: '1' },
      update = { subject: PROJECT, key: DAY },
      changes = [
        ...changesOf(
          { ...indicator, key: '0' },
          { target: number('target', '6428173'), target_words: text('target words') },
        ),
        ...changesOf({ ...indicator, key: DAY }, { reading: number('reading', '5317264'), note: text('note') }),
        ...changesOf({ subject: 'strategy', key: DAY }, { narrative: text('narrative') }),
        ...changesOf({ subject: PROJECT }, { cost: '900' }),
        ...changesOf(update, {
          spent: number('spending', '4296351'),
          news: this.#mark('withdrawn news', 'signed log'),
        }),
      ];
    await this.#register({ changes, from: DAY, reason: text('reason') });
    await this.#fixPlan();
    await this.#register({ withdraw: { version: 3 }, reason: text('withdrawal') });
    this.#wasPublic(await this.#register({ changes: changesOf(update, { news: null }) }), 'withdrawn news');
  }

  async #askQuestions() {
    await this.act('questions', { mode: 'moderated' });
    const ask = (voter, kind) => this.#send(this.#voters[voter], { type: 'ask', text: this.#mark(kind, 'signed log') });
    await ask(0, 'pending question');
    await this.act('moderate', { question: (await ask(1, 'hidden question')).entry, state: 'hidden' });
  }

  async #voteInSecret() {
    const secrecy = 'secret',
      choices = PEOPLE.map(() => ({ choice: 'a' })),
      reason = this.#mark('hidden reason', 'signed log');
    await this.#hold(poll('election', { secrecy }), choices);
    await this.#hold(poll('profile', { secrecy, role: 'profile', decides: false }), choices);
    for (const [id, largest] of Object.entries({ secret: 8642917, pseudonymous: 9753821 })) {
      const answers = ['2', '3', '4', '5', '6', this.#markNumber(`${id} number`, 'auditors', `${largest}`)],
        question = {
          method: 'number',
          secrecy: id,
          options: [{ id: 'a', text: 'pairs' }],
          params: { min: 0, max: 1e7 },
        };
      this.#markNumber(`${id} total`, 'organisers', `${largest + 20}`);
      await this.#hold(
        poll(id, question),
        answers.map((number) => ({ number })),
      );
    }
    await this.#hold(
      written('reasons', { secrecy, role: 'reasons', params: { reasons: { vote: 'priorities' } } }),
      [reason, 'cheap'].map((word) => ({ words: [word], categories: ['for:a'] })),
      { reveals: false },
    );
    await this.act('agenda', { what: { translations: { [reason]: { fr: 'Exemple' } } } });
    await this.#hide('reasons', `for:a ${reason}`);
    await this.act('reveal', { item: 'reasons' });
    for (const { type, item, code } of await this.world.readLog())
      if (type === 'opened') this.#mark(`receipt of ${item}`, 'auditors', code);
  }
}
