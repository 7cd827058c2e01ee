// Stands in for a tunnel program: records how it was started, prints an address among other links, and forwards nothing.

import { appendFileSync } from 'node:fs';

const [record, ...words] = process.argv.slice(2);
appendFileSync(record, `${JSON.stringify({ pid: process.pid, words })}\n`);
console.error('Read https://example.org/terms/ first.');
console.error(`|  https://tunnel-${process.pid}.example.org  |`);
setTimeout(() => {}, 120_000);
