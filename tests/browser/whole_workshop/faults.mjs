// The faults that one workshop has shown. The test goes on after a fault, so that one run lists them all.

const INVARIANTS = {
  verification: '1. Every verifier accepts the log and agrees with the screen',
  stale: '2. A page that stayed open shows the same as a fresh one',
  layout: '3. No text is clipped or covered, and no number is broken',
  settings: '4. Copies and restarts keep every setting',
  completeness: '5. The report has every text, and the plan every project',
  strategy: '5. The documents have the objectives, groups and projects that the ballots amount to',
  detours: '6. Next returns to where the day was, and opens nothing that is out of date',
  edits: '6. Next never edits content',
  errors: '6. No page logs an error or shows an empty placeholder',
  progress: 'The workshop can be run to its end',
};

export class Faults {
  #found = new Map();

  get size() {
    return this.#found.size;
  }

  has = (invariant, text) => this.#found.has(`${invariant} ${text}`);

  /** @param {keyof INVARIANTS} invariant */
  add(invariant, text, where = '') {
    if (!this.has(invariant, text)) this.#found.set(`${invariant} ${text}`, { invariant, text, where });
  }

  /** Adds a fault for each path at which two values differ. */
  compare(invariant, what, actual, expected, path = '') {
    if (actual instanceof Object && expected instanceof Object)
      for (const key of new Set([...Object.keys(actual), ...Object.keys(expected)]))
        this.compare(invariant, what, actual[key], expected[key], `${path}.${key}`);
    else if (actual !== expected)
      this.add(invariant, `${what}${path} is ${JSON.stringify(actual)}, not ${JSON.stringify(expected)}`);
  }

  toString() {
    return Object.entries(INVARIANTS)
      .flatMap(([name, title]) => {
        const found = [...this.#found.values()].filter(({ invariant }) => invariant === name);
        const lines = found.slice(0, 12).map(({ text, where }) => `  - ${text}${where && ` (${where})`}`);
        return found.length > 0 ? [`${title}: ${found.length} found`, ...lines] : [];
      })
      .join('\n');
  }
}
