// What the disk takes to make a small write durable, in the folder where the benchmark's servers keep their logs.

import { closeSync, fdatasyncSync, mkdtempSync, openSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const FLUSHES = 500;

/** @returns {{p50: number, p99: number}} in milliseconds */
export function diskFlush() {
  const folder = mkdtempSync(join(tmpdir(), 'sawt-bench-')),
    file = openSync(join(folder, 'log'), 'a'),
    page = Buffer.alloc(4096, 1);
  try {
    const times = Array.from({ length: FLUSHES }, () => {
      const began = performance.now();
      writeSync(file, page);
      fdatasyncSync(file);
      return performance.now() - began;
    }).sort((a, b) => a - b);
    return { p50: times[FLUSHES / 2], p99: times[0.99 * FLUSHES] };
  } finally {
    closeSync(file);
    rmSync(folder, { recursive: true });
  }
}
