// Renews the generated parts of docs/benchmarks.md. A part is a table, followed by a list of the runs that it comes from.

const partOf = (name) => new RegExp(`(?<=<!-- ${name}: begin -->\\n)[^]*(?=<!-- ${name}: end -->)`);
const rowOf = (line) => parseInt(line.slice(1));

/** @param {string} page @param {string} name @param {string} table @param {string} source describes the run, in one line */
export const withPart = (page, name, table, source) =>
  page.replace(partOf(name), () => `\n${table}\n\n- ${source}\n\n`);

/** Like withPart, but keeps the numbered rows that `table` lacks, and their sources. @type {typeof withPart} */
export function withRows(page, name, table, source) {
  const old = page.match(partOf(name))[0].split('\n'),
    [head, rule, ...fresh] = table.split('\n'),
    renewed = new Set(fresh.map(rowOf)),
    kept = old.filter((line) => /^\| \d/.test(line) && !renewed.has(rowOf(line)));
  if (kept.length === 0) return withPart(page, name, table, source);
  const label = `${renewed.size === 1 ? 'Row' : 'Rows'} ${[...renewed].join(', ')}: `,
    sources = old
      .filter((line) => line.startsWith('- ') && !line.startsWith(`- ${label}`))
      .map((line) => line.slice(2)),
    rows = [...kept, ...fresh].sort((a, b) => rowOf(a) - rowOf(b));
  return withPart(page, name, [head, rule, ...rows].join('\n'), [...sources, label + source].join('\n- '));
}
