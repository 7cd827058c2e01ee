// Makes random changes to a plan on the real server, and tells the model about each.

import { chances } from '../kill/chance.mjs';
import { connect } from '../support/client.mjs';
import { readJson } from '../support/http.mjs';
import * as register from './register.mjs';
import { RegisterModel } from './register_model.mjs';

const { CANDIDATES, changesOf, FIRST_DAY, projectsOf, readRegister, record, SELECTED, SHEETS } = register;

const DAY_MS = 86_400_000;
const daysAfter = (day, count) => new Date(Date.parse(day) + count * DAY_MS).toISOString().slice(0, 10);
const lastValid = (issues) => issues.findLast(({ withdrawn }) => !withdrawn);

export class RandomHistory {
  model = new RegisterModel();
  /** `since` is the day on which it came into being. @type {{subject: string, what: string, since: string, position?: string, lead?: string}[]} */
  projects = [];
  /** @type {Set<string>} */
  hidden_texts = new Set();
  #rounds = 1;

  /** @param {import('node:test').TestContext} t @param {number} seed */
  static async begin(t, seed) {
    const day = await register.plannedDay(t),
      history = Object.assign(new RandomHistory(), { day, running: day.running, random: chances(seed) }),
      plan = await readRegister(day.running);
    for (const [position, sheet] of Object.entries(SHEETS)) history.#noteSheet(plan, position, sheet);
    history.#noteSelection(plan.entry, SELECTED);
    history.objectives = plan.objectives.map(({ id }) => id);
    for (const subject of history.objectives)
      await history.#change([
        ...changesOf({ subject, indicator: 'a' }, { name: `Indicator of ${subject.split('/').at(-1)}`, baseline: '0' }),
        ...changesOf({ subject, indicator: 'a', key: '0' }, { target: '40', target_date: '2024-12-15' }),
        ...changesOf({ subject, indicator: 'a', key: '1' }, { target: '70', target_date: '2025-09-15' }),
      ]);
    return history;
  }

  get today() {
    return this.day.calendar.today;
  }

  /** @param {string} [first] @returns {string} a day from then until today */
  dayFrom = (first = FIRST_DAY) =>
    daysAfter(first, this.random.below(1 + (Date.parse(this.today) - Date.parse(first)) / DAY_MS));

  #maybeEarlier = (first) => (this.random.in(0.6) ? this.dayFrom(first) : undefined);
  #amount = () => String(10_000 + this.random.below(890_000));
  #figure = () => String((10_000 + this.random.below(890_000)) / 10_000);
  #month = () => `${2025 + this.random.below(3)}-0${1 + this.random.below(9)}`;
  #status = () => this.random.of(['in-progress', 'in-progress', 'done', 'dropped']);
  #written = () => this.random.of(this.projects.filter(({ position }) => position));

  #note(entry, changes, from = this.today) {
    this.model.changes.push(...changes.map((change) => ({ ...change, entry, from })));
  }

  #noteSheet(plan, position, { what, lead, cost, by }) {
    const subject = projectsOf(plan).find((one) => one.what[''] === what).id;
    this.projects.push({ subject, what, lead, position, since: this.today });
    this.#note(plan.entry, changesOf({ subject }, { what, cost, by }));
  }

  #noteSelection(entry, winners) {
    for (const { subject, position } of this.projects)
      this.#note(entry, changesOf({ subject }, { selected: winners.includes(position) ? 'on' : null }));
  }

  async #change(changes, from) {
    this.#note(await record(this.running, { changes, from, reason: 'Sample reason' }), changes, from);
  }

  async #correctAnswers({ position, subject }, set) {
    const [{ projects }] = (await readJson(this.running, 'projects')).workshops,
      { base } = projects.find((one) => one.subject === subject);
    return (await this.day.desk.act('project', { item: 'tables', option: position, base, set })).entry;
  }

  #fund({ subject, since }, committed = this.random.of(['on', 'on', 'off'])) {
    const values = { name: 'Sample fund', amount: this.#amount(), committed, removed: null };
    return this.#change(changesOf({ subject, funding: 'a' }, values), this.#maybeEarlier(since));
  }

  /** Kills the server, and starts it some months later. */
  wait = () => this.day.calendar.turnTo(daysAfter(this.today, 90 + this.random.below(200)), this.day);

  /** A funded project gives way to another, which is taken up. */
  async replaceProject() {
    const sheet = { what: 'Online catalogue', lead: 'Photographers', by: this.#month(), cost: this.#amount() };
    await this.#fund(this.projects.pop(), 'on');
    await register.replaceLastProject(this.day, sheet);
    const plan = await readRegister(this.running);
    // So that the model gives the new project no funding, even if the server gave it the same id.
    this.model.changes = this.model.changes.filter(({ funding }) => !funding);
    this.#noteSheet(plan, '2-3', sheet);
    await this.#change(changesOf({ subject: this.projects.at(-1).subject }, { included: 'on' }));
  }

  /** @returns {Promise<number>} the version's number */
  async approve() {
    const { versions } = this.model,
      approve = { number: versions.length + 1, body: 'Sample board', date: this.dayFrom(versions.at(-1)?.date) },
      entry = await record(this.running, { approve });
    return versions.push({ ...approve, entry, recorded: entry });
  }

  /** @returns {Promise<number>} the report's number */
  async issue() {
    const { reports } = this.model,
      from = lastValid(reports)?.to ?? FIRST_DAY,
      issue = { number: reports.length + 1, from, to: this.dayFrom(from) },
      entry = await record(this.running, { issue });
    return reports.push({ ...issue, entry, recorded: entry });
  }

  steps = {
    revise: () => {
      const { subject, since } = this.random.of(this.projects),
        values = this.random.of([{ cost: this.#amount() }, { by: this.#month() }]);
      return this.#change(changesOf({ subject }, values), this.#maybeEarlier(since));
    },
    reviseTarget: () => {
      const place = { subject: this.random.of(this.objectives), indicator: 'a', key: this.random.of(['0', '1']) };
      return this.#change(changesOf(place, { target: this.#figure() }), this.#maybeEarlier());
    },
    measure: () => {
      const place = { subject: this.random.of(this.objectives), indicator: 'a', key: this.dayFrom() };
      return this.#change(changesOf(place, { reading: this.#figure() }));
    },
    catchUp: () => {
      const place = { subject: this.random.of(this.objectives), indicator: 'a' },
        { subject, since } = this.random.of(this.projects);
      return this.#change([
        ...changesOf({ ...place, key: this.dayFrom(daysAfter(this.today, -60)) }, { reading: '0.5' }),
        ...changesOf({ ...place, key: this.today }, { reading: '95' }),
        ...changesOf({ subject, key: this.dayFrom(since) }, { status: 'done' }),
        ...changesOf({ subject }, { by: this.dayFrom().slice(0, 7) }),
      ]);
    },
    correctReading: async () => {
      const { subject, key } = this.random.of(this.model.changes.filter(({ field }) => field === 'reading')) ?? {},
        reading = this.random.of([this.#figure(), null]);
      if (subject) await this.#change(changesOf({ subject, indicator: 'a', key }, { reading }));
    },
    update: () => {
      const { subject, since } = this.random.of(this.projects);
      return this.#change(
        changesOf({ subject, key: this.dayFrom(since) }, { status: this.#status(), spent: this.#amount() }),
      );
    },
    hold: () => {
      const { subject, since } = this.random.of(this.projects),
        on_hold = this.random.of(['on', 'on', 'off']);
      return this.#change(changesOf({ subject, key: this.dayFrom(since) }, { on_hold }));
    },
    finish: () => {
      const { subject, since } = this.random.of(this.projects),
        values = { status: 'done', finished: this.dayFrom(since) };
      return this.#change(changesOf({ subject, key: this.dayFrom(since) }, values));
    },
    fund: () => this.#fund(this.random.of(this.projects)),
    withdrawFunding: async () => {
      const { subject } = this.random.of(this.model.changes.filter(({ funding }) => funding)) ?? {},
        project = this.projects.find((one) => one.subject === subject);
      if (project)
        await this.#change(changesOf({ subject, funding: 'a' }, { removed: 'on' }), this.#maybeEarlier(project.since));
    },
    rename: () => {
      const { subject, what } = this.random.of(this.projects),
        objective = this.random.of(this.objectives),
        stage = this.random.of(['pilot', 'study', 'first phase']);
      return this.#change([
        ...changesOf({ subject }, { what: `${what} as a ${stage}` }),
        ...changesOf(
          { subject: objective, indicator: 'a' },
          { name: `Indicator of ${objective.split('/').at(-1)} in the ${stage}` },
        ),
      ]);
    },
    takeUp: () => {
      const { subject, since } = this.#written();
      return this.#change(changesOf({ subject }, { included: 'on' }), this.#maybeEarlier(since));
    },
    addProject: () => {
      const subject = `added-${this.projects.length}`,
        [what, since] = [`Project (${subject})`, this.dayFrom()],
        objective = this.random.of(this.objectives);
      this.projects.push({ subject, what, since });
      return this.#change(
        changesOf({ subject }, { included: 'on', objective, what, cost: this.#amount(), by: this.#month() }),
        since,
      );
    },
    correctCost: async () => {
      const [project, set] = [this.#written(), { cost: this.#amount() }];
      this.#note(await this.#correctAnswers(project, set), changesOf({ subject: project.subject }, set));
    },
    voteAgain: async () => {
      const winners = this.shuffled(CANDIDATES).slice(0, SELECTED.length);
      this.#noteSelection(await register.voteAgain(this.day, 'selection', ++this.#rounds, winners), winners);
    },
    join: async () => (await connect(this.running)).close(),
    hide: async () => {
      const project = this.#written();
      this.hidden_texts.add(project.lead);
      await this.#correctAnswers(project, { hidden: ['lead'] });
    },
    withdraw: async () => {
      const kind = this.random.of(['version', 'report']),
        issue = lastValid(this.model[`${kind}s`]);
      if (issue)
        issue.withdrawn = await record(this.running, { withdraw: { [kind]: issue.number }, reason: 'Sample mistake' });
    },
  };

  /** @template T @param {T[]} list */
  shuffled(list) {
    const rest = [...list];
    return list.map(() => rest.splice(this.random.below(rest.length), 1)[0]);
  }
}
