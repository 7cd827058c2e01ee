// Orca with a Chromium window: presses real keys, and reads what Orca sends to the speech synthesiser. Needs no sound card.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { launchOptions } from '../browser/engines/chromium.mjs';
import { timeLimit } from '../support/time_limit.mjs';
import { until } from '../support/until.mjs';

/** Orca has finished once it has been silent for this long. */
const SILENCE_MS = 1500;

export class Orca {
  #log = join(homedir(), 'speech.log');
  #read = 0;
  #children = [];

  /** @param {string} url */
  async open(url) {
    const settings = join(homedir(), 'orca');
    mkdirSync(settings);
    writeFileSync(this.#log, '');
    // Orca's own --debug-file is written in blocks, so the log is opened here, line by line.
    writeFileSync(
      join(settings, 'orca-customizations.py'),
      `import orca.debug as d, orca.settings as s
d.debugFile = open(${JSON.stringify(this.#log)}, 'a', 1)
d.debugLevel = d.LEVEL_INFO
s.enableKeyEcho = s.sayAllOnLoad = False
`,
    );
    this.#start('orca', ['--user-prefs', settings, '--disable', 'braille']);
    await this.hears(/Screen reader on/);
    this.#start('chromium', [
      ...launchOptions(true).args,
      ...['test-type', 'no-first-run', 'force-renderer-accessibility', 'disable-background-networking'].map(
        (flag) => `--${flag}`,
      ),
      `--user-data-dir=${join(homedir(), 'browser')}`,
      `--app=${url}`,
    ]);
    execFileSync('xdotool', ['search', '--sync', '--onlyvisible', '--class', 'chromium', 'windowfocus'], {
      timeout: timeLimit(60_000),
    });
    await this.hears(/Finished loading/);
  }

  #start(program, args) {
    const child = spawn(program, args, { stdio: 'ignore' });
    this.#children.push({ child, ended: once(child, 'exit') });
  }

  #unread() {
    const lines = [...readFileSync(this.#log, 'utf8').matchAll(/SPEECH OUTPUT: '(.*?)' ?(?:\{|voice|$)/gm)];
    return lines.slice(this.#read).map(([, text]) => text.replace(/[\u2068\u2069]/g, '').trim());
  }

  /** Waits for something to be said, and then for silence. @param {RegExp} [wanted] @returns {Promise<string>} all since the last call */
  async hears(wanted = /./) {
    const said = () => this.#unread().join(' | ');
    await until(`Orca says ${wanted}`, () => wanted.test(said()), { tell: said, timeoutMs: 40_000 });
    let text;
    do {
      text = said();
      await sleep(SILENCE_MS);
    } while (text !== said());
    this.#read += this.#unread().length;
    console.log(text);
    return text;
  }

  /** @param {string} key as xdotool names it @param {RegExp} [wanted] */
  press(key, wanted) {
    execFileSync('xdotool', ['key', key]);
    return this.hears(wanted);
  }

  /** @param {string} text */
  type(text) {
    execFileSync('xdotool', ['type', '--delay', '120', text]);
  }

  /** @param {RegExp} wanted */
  async tabTo(wanted) {
    for (let presses = 0; presses < 20; presses++) if (wanted.test(await this.press('Tab'))) return;
    throw new Error(`Tab does not lead to ${wanted}`);
  }

  async close() {
    for (const { child, ended } of this.#children) {
      child.kill(child.spawnfile === 'orca' ? 'SIGKILL' : 'SIGTERM');
      await ended;
    }
  }
}
