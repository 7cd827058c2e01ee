// "Kept" means kept: a browser is killed a moment after it has said "kept" or "counted", and comes back as the same voter with the same
// ballot. Each case has an origin of its own, so its voter is only seconds old.

import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { wordsOf } from '../../web/words/books.js';
import { timeLimit } from '../support/time_limit.mjs';
import { startBare } from './engines/bare.mjs';
import { launch } from './engines/index.mjs';
import { agenda } from './room/agenda.mjs';
import { storedBallots } from './room/ballots.mjs';
import { recount } from './room/recount.mjs';
import { few, sampled } from './room/sampling.mjs';
import { atEnd, facilitator, server } from './room/suite.mjs';
import { Witness } from './room/witness.mjs';

const words = wordsOf('phone').ar;

/** Runs in the page: votes, or only looks, and tells the proxy how far it is. */
async function hand(word, votes) {
  const one = (selector) => document.querySelector(selector),
    sees = async (look) => {
      while (!look()) await new Promise((done) => setTimeout(done, 10));
    };
  await sees(() => document.body.dataset.link === 'socket');
  if (!votes) {
    await sees(() => one('[data-state]')?.dataset.state !== 'kept');
    return location.assign(await (await fetch(`/back/${one('[data-state]')?.dataset.state === 'counted'}`)).text());
  }
  one('[data-group]').click();
  await sees(() => document.body.dataset.link === 'socket' && one('[data-option]'));
  await fetch('/ready');
  one('[data-option="design"]').click();
  one('[data-action="send"]').click();
  await sees(() => one('.stamp-word').textContent === word);
  return fetch('/said');
}

/** When the page asks for this address. */
const reached = (witness, path, answer = '') =>
  new Promise((done) => {
    witness.own[path] = () => {
      done(path);
      return answer;
    };
  });

for (const engine of few('chromium'))
  test(
    `a browser that is killed keeps its voter and its ballot (${engine})`,
    { timeout: timeLimit(600_000) },
    async (t) => {
      const running = await server(t, agenda());
      await (await facilitator(t, running)).act('open', { item: 'one' });
      const profile = mkdtempSync(join(tmpdir(), 'sawt-profile-')),
        screen = engine === 'webkit' ? await launch(engine) : null,
        cases = [];
      for (const word of ['kept_waiting', 'counted'])
        for (const ms of sampled([100, 1000, 6000], [100])) {
          const witness = await Witness.open(running.port);
          atEnd(t, () => witness.close());
          witness.liesAbout = (path) => path.startsWith(`/${running.code}`);
          witness.lies = (_, page) => `${page}<script src="/hand.js"></script>`;
          witness.own['/hand.js'] = () => `(${hand})(${JSON.stringify(words[word])}, true)`;
          witness.own['/ready'] = () => {
            if (word === 'counted') return;
            witness.breakSockets();
            witness.loses = () => true;
          };
          const address = `http://127.0.0.1:${witness.port}/${running.code}?lang=ar`;
          cases.push({ word, ms, witness, address, said: reached(witness, '/said') });
        }
      let browser = startBare(engine, profile, cases[0].address, screen?.display);
      atEnd(t, async () => {
        await browser.kill();
        await screen?.close();
        rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
      });
      const inLog = async (wanted) => recount(await running.log('jsonl')).entries.filter(({ type }) => type === wanted);

      for (const [i, { word, ms, witness, address, said }] of cases.entries()) {
        await said;
        await sleep(ms);
        await browser.kill();
        assert.equal((await storedBallots(running)).length, word === 'counted' ? i + 1 : i);
        Object.assign(witness, { broken: false, loses: () => false });
        witness.own['/hand.js'] = () => `(${hand})()`;
        const back = [
          reached(witness, '/back/true', cases[i + 1]?.address ?? '#'),
          reached(witness, '/back/false', '#'),
        ];
        browser = startBare(engine, profile, address, screen?.display);
        assert.equal(await Promise.race(back), '/back/true', `the ballot counts, ${ms} ms after ${word}`);
      }
      assert.equal(
        new Set((await inLog('join')).map(({ participant }) => participant)).size,
        cases.length,
        'no second voter',
      );
      assert.deepEqual(
        (await storedBallots(running)).map(({ ballot }) => ballot.choice),
        Array(cases.length).fill('design'),
      );
    },
  );
