// Chromium for measurements, driven by its DevTools protocol alone. Playwright has the page report every WebSocket frame and record
// a stack for every timer, which is work that no projector or console does.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

import { launchOptions } from '../../browser/engines/chromium.mjs';
import { need } from '../../support/packages.mjs';
import { until } from '../../support/until.mjs';

const WebSocket = need('ws');

/** @typedef {(method: string, params?: object, sessionId?: string) => Promise<any>} Send */

/** @param {string} address @returns {Promise<Send>} */
async function connect(address) {
  const socket = new WebSocket(address),
    waiting = new Map();
  let last_id = 0;
  socket.on('message', (data) => {
    const { id, result, error } = JSON.parse(data),
      call = waiting.get(id);
    waiting.delete(id);
    if (error) call?.reject(new Error(error.message));
    else call?.resolve(result);
  });
  socket.on('close', () => waiting.forEach(({ reject }) => reject(new Error('the browser has closed'))));
  await once(socket, 'open');
  return (method, params = {}, sessionId = undefined) =>
    new Promise((resolve, reject) => {
      waiting.set(++last_id, { resolve, reject });
      socket.send(JSON.stringify({ id: last_id, method, params, sessionId }));
    });
}

/** As much of the browser tests' page as the benchmarks use. */
class Page {
  /** @param {Send} send to this page */
  constructor(send) {
    this.send = send;
  }

  async open(url) {
    await this.send('Page.navigate', { url });
    await until('the page has loaded', () =>
      this.eval(() => location.host !== '' && document.readyState === 'complete'),
    );
    await this.eval(() => addEventListener('error', ({ message }) => (globalThis.first_error ??= message)));
  }

  async eval(run, ...args) {
    const expression = `(${run}).apply(null, ${JSON.stringify(args)})`,
      { result, exceptionDetails } = await this.send('Runtime.evaluate', { expression, returnByValue: true });
    if (exceptionDetails) throw new Error(exceptionDetails.exception?.description ?? exceptionDetails.text);
    return result.value;
  }

  viewport = (width, height) =>
    this.send('Emulation.setDeviceMetricsOverride', { width, height, deviceScaleFactor: 1, mobile: false });

  /** @param {string} key one character */
  async press(key) {
    await this.send('Input.dispatchKeyEvent', { type: 'keyDown', key, text: key });
    await this.send('Input.dispatchKeyEvent', { type: 'keyUp', key });
  }

  /** Fails if the page reports an error. @param {number} rate of the slowdown @param {() => Promise<void>} work */
  async slowed(rate, work) {
    await this.send('Emulation.setCPUThrottlingRate', { rate });
    await work();
    await this.send('Emulation.setCPUThrottlingRate', { rate: 1 });
    const error = await this.eval(() => globalThis.first_error);
    if (error) throw new Error(`the page failed: ${error}`);
  }
}

/** @returns {Promise<{page: () => Promise<Page>, close: () => Promise<void>}>} one browser context, in Arabic */
export async function launchBare() {
  const { executablePath, args } = launchOptions(),
    profile = mkdtempSync(join(tmpdir(), 'sawt-bench-'));
  const quiet = ['--no-first-run', '--disable-background-networking', '--disable-component-update', '--disable-sync'],
    own = ['--headless', '--accept-lang=ar', '--remote-debugging-port=0', `--user-data-dir=${profile}`];
  const child = spawn(executablePath, [...args, ...quiet, ...own], { stdio: ['ignore', 'ignore', 'pipe'] }),
    ended = once(child, 'close'),
    kill = () => child.kill('SIGKILL');
  process.once('exit', kill);
  const send = await connect(
    await new Promise((resolve, reject) => {
      createInterface(child.stderr).on('line', (line) => /ws:\/\//.test(line) && resolve(/ws:\S+/.exec(line)[0]));
      ended.then(() => reject(new Error('Chromium did not start')), reject);
    }),
  );
  return {
    async page() {
      const { targetId } = await send('Target.createTarget', { url: 'about:blank' }),
        { sessionId } = await send('Target.attachToTarget', { targetId, flatten: true });
      return new Page((method, params) => send(method, params, sessionId));
    },
    async close() {
      process.removeListener('exit', kill);
      child.kill();
      await ended;
      rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}
