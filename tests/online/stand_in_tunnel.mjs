// Stands in for a tunnel program: records how it was started, and prints whatever is written to the file RECORD.lines.

import { appendFileSync, readFileSync } from 'node:fs';

const [record, ...words] = process.argv.slice(2);
appendFileSync(record, `${JSON.stringify({ pid: process.pid, words })}\n`);
let printed = 0;
setInterval(() => {
  const lines = readFileSync(`${record}.lines`, 'utf8');
  process.stderr.write(lines.slice(printed));
  printed = lines.length;
}, 100);
setTimeout(() => process.exit(), 120_000);
