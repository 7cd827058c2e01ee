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
    if (was && is && was.cost !== is.cost) found.push(`cost ${subject}`);
    if (was && is && was.by !== is.by) found.push(`deadline ${subject}`);
  }
  for (const [subject, { targets }] of Object.entries(after.indicators))
    for (const [at, { value }] of targets.entries())
      if (value !== before.indicators[subject].targets[at].value) found.push(`target ${subject}`);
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

  /** The key of the reading that the older command replaces: the month's latest. @param {string} subject @param {string} month */
  readingKey(subject, month) {
    const readings = this.changes.filter((one) => one.subject === subject && one.field === 'reading');
    return latestOf(readings, (key) => key.startsWith(month))?.key ?? month;
  }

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
      projects = {},
      indicators = {};
    for (const subject of this.subjectsWith('cost')) {
      const status = latest(subject, 'status')?.value;
      if (status === 'dropped' || !(status || value(subject, 'selected') || value(subject, 'included'))) continue;
      projects[subject] = {
        cost: Number(value(subject, 'cost')),
        by: value(subject, 'by'),
        status: progress(subject, 'status')?.value ?? 'not-started',
        spent: Number(progress(subject, 'spent')?.value ?? 0),
        committed: value(subject, 'committed') === 'on' ? Number(value(subject, 'amount')) : 0,
      };
    }
    for (const subject of this.subjectsWith('target')) {
      const targets = ['0', '1'].map((id) => ({
          date: value(subject, 'target_date', id),
          value: value(subject, 'target', id),
        })),
        reading = progress(subject, 'reading');
      indicators[subject] = {
        targets,
        reading: reading?.value,
        verdict: has_progress && verdictOf(targets, reading, (date) => (is_live ? date < day : date <= day)),
      };
    }
    const cost = sum(Object.values(projects).map((one) => one.cost)),
      spent = sum(this.subjectsWith('spent').map((subject) => progress(subject, 'spent')?.value));
    return { projects, indicators, cost, spent, version: version?.number };
  }

  /** @param {number} number */
  version(number) {
    const { entry } = this.versions[number - 1];
    return { ...this.#figures({ day: '9999', entry, has_progress: false }), version: number };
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
