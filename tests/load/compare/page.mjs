// Renews the generated parts of docs/benchmarks.md. A part is a table, followed by a list of the runs that it comes from.

const partOf = (name) => new RegExp(`(?<=<!-- ${name}: begin -->\\n)[^]*(?=<!-- ${name}: end -->)`);
const rowOf = (line) => parseInt(line.slice(1));

/** @param {string} page @param {string} name @param {string} table @param {string} source describes the run, in one line */
export const withPart = (page, name, table, source) =>
  page.replace(partOf(name), () => `\n${table}\n\n- ${source}\n\n`);

/** @param {number[]} rows ascending @returns {string} such as "Rows 1-3, 7" */
function labelOf(rows) {
  const firsts = rows.filter((row) => !rows.includes(row - 1)),
    lasts = rows.filter((row) => !rows.includes(row + 1)),
    ranges = firsts.map((first, at) => (first === lasts[at] ? first : `${first}-${lasts[at]}`));
  return `${rows.length === 1 ? 'Row' : 'Rows'} ${ranges.join(', ')}`;
}

/** @param {string} label from labelOf @returns {number[]} */
const rowsIn = (label) =>
  [...label.matchAll(/(\d+)(?:-(\d+))?/g)].flatMap(([, first, last = first]) =>
    Array.from({ length: last - first + 1 }, (_, at) => Number(first) + at),
  );

/** Like withPart, but keeps the numbered rows that `table` lacks, and names the rows of each source. @type {typeof withPart} */
export function withRows(page, name, table, source) {
  const old = page.match(partOf(name))[0].split('\n'),
    [head, rule, ...fresh] = table.split('\n'),
    renewed = new Set(fresh.map(rowOf)),
    kept = old.filter((line) => /^\| \d/.test(line) && !renewed.has(rowOf(line)));
  const earlier = old
      .map((line) => line.match(/^- (Rows? [^:]+): (.*)/))
      .filter(Boolean)
      .map(([, label, text]) => ({ rows: rowsIn(label).filter((row) => !renewed.has(row)), text })),
    sources = [...earlier, { rows: [...renewed], text: source }]
      .filter(({ rows }) => rows.length > 0)
      .sort((a, b) => a.rows[0] - b.rows[0])
      .map(({ rows, text }) => `${labelOf(rows)}: ${text}`),
    lines = [...kept, ...fresh].sort((a, b) => rowOf(a) - rowOf(b));
  return withPart(page, name, [head, rule, ...lines].join('\n'), sources.join('\n- '));
}
