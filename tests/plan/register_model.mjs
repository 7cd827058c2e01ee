// The rules of docs/plan-register.md, worked out without Sawt's code. It knows exact costs, and levels that must be at least
// their targets. The room's answers and votes are changes like any other.

/** @typedef {{entry: number, from: string, subject: string, field: string, key?: string, value: string | null}} Change */
/** @typedef {{number: number, entry: number, recorded: number, withdrawn?: number}} Issue all but `number` are entries */

const sum = (values) => values.reduce((total, value) => total + Number(value ?? 0), 0);
const isValid = ({ recorded, withdrawn }, entry) => recorded <= entry && !(withdrawn <= entry);

/** @param {{date: string, value: string}[]} targets due on a day, earliest first @param {Change | undefined} reading */
function verdictOf(targets, reading, hasEnded) {
  const due = targets.findLast(({ date }) => hasEnded(date));
  if (!due) return 'not-due';
  if (!reading) return 'not-measured';
  const meets = Number(reading.value) >= Number(due.value);
  if (reading.key >= due.date.slice(0, 7)) return meets ? 'met' : 'not-met';
  return meets && reading.key.startsWith(due.date.slice(0, 4)) ? 'met' : 'outdated';
}

/** @param {Change[]} readings oldest first @param {{date: string, value: string}} target which the latest one meets */
function targetTiming(readings, { date, value }) {
  const meets = (one) => Number(one.value) >= Number(value),
    last_in_time = readings.findLast(({ key }) => key <= date);
  const [year, month] = date.split('-').map(Number),
    earliest = new Date(Date.UTC(year, month - 3)).toISOString().slice(0, 7);
  if (last_in_time?.key >= earliest && meets(last_in_time)) return 'on-time';
  return readings.some((one) => one.key >= date && !meets(one)) ? 'late' : 'unconfirmed';
}

/** @param {Change[]} statuses oldest first, and the last is "done" @param {string} month @param {string[]} report_days */
function projectTiming(statuses, month, report_days) {
  const [year, number] = month.split('-').map(Number),
    due = new Date(Date.UTC(year, number, 0)).toISOString().slice(0, 10),
    unfinished = statuses.findLastIndex(({ value }) => value !== 'done'),
    { key: done, is_exact } = statuses[unfinished + 1];
  if (done <= due) return 'on-time';
  if (is_exact) return 'late';
  return statuses[unfinished]?.key >= due || report_days.some((day) => day >= due && day < done)
    ? 'late'
    : 'unconfirmed';
}

/** Spending replaces the estimate once it is final or higher. */
function neededBy({ cost, committed, status, spent }) {
  const is_final = status?.value === 'dropped' || (status?.value === 'done' && spent?.key >= status.since),
    amount = Number(spent?.value ?? 0);
  return Math.max(0, (is_final ? amount : Math.max(cost, amount)) - committed);
}

/** Each date with its value as it was typed last, oldest first. @param {Change[]} changes @param {string} day */
const seriesOf = (changes, day) =>
  [...new Map(changes.map((one) => [one.key, one])).values()]
    .filter(({ key, value }) => key <= day && value)
    .sort((a, b) => a.key.localeCompare(b.key));

/** Each finish replaces the statuses from its day to its key, and the project was not done just before it. @param {Change[]} statuses @param {Change[]} finishes */
const withFinishes = (statuses, finishes) =>
  finishes.reduce((all, { key, value: day }) => {
    if (all.find((one) => one.key === key)?.value !== 'done') return all;
    const before = all.filter((one) => one.key < day),
      unfinished = before.findLastIndex(({ value }) => value !== 'done');
    return [
      ...before.map((one, at) => (at > unfinished ? { ...one, value: 'in-progress' } : one)),
      { key: day, value: 'done', is_exact: true },
      ...all.filter((one) => one.key > day && one.key > key),
    ];
  }, statuses);

/** A flag counts only if the project has been neither done nor dropped since. @param {Change[]} statuses @param {Change | undefined} flag */
const isOnHold = (statuses, flag) =>
  flag?.value === 'on' &&
  statuses
    .slice(
      Math.max(
        0,
        statuses.findLastIndex(({ key }) => key <= flag.key),
      ),
    )
    .every(({ value }) => value === 'in-progress');

/** The value with the latest date, as it was typed last. @param {Change[]} changes @param {(key: string) => boolean} admits */
function latestOf(changes, admits) {
  const by_date = new Map(changes.map((one) => [one.key, one]));
  return by_date.get([...by_date.keys()].sort().findLast((key) => admits(key) && by_date.get(key).value));
}

/** As "KIND SUBJECT". */
function revisionsBetween(before, after) {
  const found = [];
  for (const subject of Object.keys({ ...before.projects, ...after.projects })) {
    const [was, is] = [before.projects[subject], after.projects[subject]];
    if (!was || !is) found.push(`${is ? 'project-added' : 'project-dropped'} ${subject}`);
    if (!was || !is) continue;
    if (was.cost !== is.cost) found.push(`cost ${subject}`);
    if (was.by !== is.by) found.push(`deadline ${subject}`);
    if (was.what !== is.what) found.push(`field ${subject}`);
  }
  for (const [subject, source] of Object.entries(after.sources))
    if (subject in before.sources && source !== before.sources[subject]) found.push(`funding ${subject}`);
  for (const [subject, { name, targets }] of Object.entries(after.indicators)) {
    if (name !== before.indicators[subject].name) found.push(`field ${subject}`);
    for (const [at, { value }] of targets.entries())
      if (value !== before.indicators[subject].targets[at].value) found.push(`target ${subject}`);
  }
  return found.sort();
}

export class RegisterModel {
  /** @type {Change[]} */
  changes = [];
  /** @type {(Issue & {date: string})[]} */
  versions = [];
  /** @type {(Issue & {from: string, to: string})[]} */
  reports = [];

  /** @param {string} field @returns {string[]} those that have it */
  subjectsWith = (field) => [
    ...new Set(this.changes.filter((one) => one.field === field).map(({ subject }) => subject)),
  ];

  /** Every value that was typed for that day, oldest first. @param {string} subject @param {string} day @param {number} entry */
  readingsFor = (subject, day, entry) =>
    this.changes
      .filter((one) => one.subject === subject && one.field === 'reading' && one.key === day && one.entry <= entry)
      .map(({ value }) => value);

  /** @param {{day: string, entry: number, has_progress: boolean, is_live?: boolean}} query */
  #figures({ day, entry, has_progress, is_live }) {
    const version = this.versions.findLast((one) => isValid(one, entry) && one.date <= day),
      known = (subject, field) =>
        this.changes.filter((one) => one.entry <= entry && one.subject === subject && one.field === field),
      value = (subject, field, key) =>
        known(subject, field).findLast((one) => one.key === key && (one.from <= day || one.entry <= version?.entry))
          ?.value;
    const latest = (subject, field) => latestOf(known(subject, field), (key) => key <= day);
    const progress = (subject, field) => (has_progress ? latest(subject, field) : undefined),
      wording = (subject, field) => known(subject, field).findLast(({ funding }) => !funding)?.value,
      approved = has_progress && version ? this.version(version.number) : undefined,
      report_days = this.reports.filter((one) => isValid(one, entry)).map(({ to }) => to),
      [projects, indicators, sources] = [{}, {}, {}];
    let needed = 0;
    for (const subject of this.subjectsWith('cost')) {
      const [reported, finishes] = ['status', 'finished'].map((field) => seriesOf(known(subject, field), '9999')),
        statuses = withFinishes(reported, finishes).filter(({ key }) => key <= day),
        status = statuses.at(-1)?.value,
        is_wanted = value(subject, 'selected') || value(subject, 'included'),
        has_begun = status && (status !== 'dropped' || latest(subject, 'spent'));
      if (!is_wanted && !has_begun && !this.#wasPlanned(subject, version, has_progress ? Infinity : entry)) continue;
      const amount = value(subject, 'removed') === 'on' ? undefined : value(subject, 'amount'),
        committed = amount && value(subject, 'committed') === 'on' ? Number(amount) : 0,
        is_active = status !== 'dropped' && !!(is_wanted || has_begun),
        [cost, by, spent] = [Number(value(subject, 'cost')), value(subject, 'by'), progress(subject, 'spent')],
        since = statuses[statuses.findLastIndex((one) => one.value !== status) + 1]?.key;
      sources[subject] = amount && `${amount} ${committed}`;
      needed += neededBy({ cost, committed, spent, status: { value: is_active ? status : 'dropped', since } });
      if (!is_active) continue;
      projects[subject] = {
        ...{ what: wording(subject, 'what'), cost, by, committed },
        status: (has_progress && status) || 'not-started',
        on_hold: isOnHold(statuses, progress(subject, 'on_hold')),
        spent: Number(spent?.value ?? 0),
        timing:
          has_progress &&
          status === 'done' &&
          projectTiming(statuses, approved?.projects[subject]?.by ?? by, report_days),
      };
    }
    for (const subject of this.subjectsWith('target')) {
      const targets = ['0', '1'].map((id) => ({
          date: value(subject, 'target_date', id),
          value: value(subject, 'target', id),
        })),
        reading = progress(subject, 'reading'),
        hasEnded = (date) => (is_live ? date < day : date <= day),
        verdict = has_progress && verdictOf(targets, reading, hasEnded);
      indicators[subject] = {
        ...{ name: wording(subject, 'name'), targets, reading: reading?.value, verdict },
        timing:
          verdict === 'met' &&
          targetTiming(
            seriesOf(known(subject, 'reading'), day),
            targets.findLast(({ date }) => hasEnded(date)),
          ),
      };
    }
    const cost = sum(Object.values(projects).map((one) => one.cost)),
      spent = sum(this.subjectsWith('spent').map((subject) => progress(subject, 'spent')?.value));
    return { projects, indicators, sources, cost, spent, needed, version: version?.number };
  }

  /** A project of an approved version stays in the list, as dropped. A version follows the one before its own entry. */
  #wasPlanned(subject, version, before_entry) {
    const earlier =
      version?.entry >= before_entry ? this.versions.findLast((one) => isValid(one, before_entry - 1)) : version;
    return !!earlier && subject in this.version(earlier.number).sources;
  }

  /** @param {number} number */
  version(number) {
    const version = this.versions[number - 1];
    version.figures ??= {
      ...this.#figures({ day: '9999', entry: version.entry, has_progress: false }),
      version: number,
    };
    return version.figures;
  }

  /** The active projects, indicators, totals and revisions. @param {string} day @param {number} [entry] */
  at(day, entry = Infinity, is_live = false) {
    const figures = this.#figures({ day, entry, has_progress: true, is_live }),
      approved = figures.version && this.version(figures.version);
    return {
      ...figures,
      approved_cost: approved?.cost ?? 0,
      revisions: approved ? revisionsBetween(approved, figures) : [],
    };
  }

  /** The plan while that day is still running. @param {string} today */
  live = (today) => this.at(today, Infinity, true);

  /** @param {number} number */
  report = (number) => this.at(this.reports[number - 1].to, this.reports[number - 1].entry);
}
