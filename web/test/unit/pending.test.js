import assert from 'node:assert/strict';
import { test } from 'node:test';

import { beginPending, whilePending } from '../../shared/pending.js';
import { createStore } from '../../shared/store.js';

function rootData(t) {
  const dataset = {};
  globalThis.document = { documentElement: { dataset } };
  t.after(() => delete globalThis.document);
  return dataset;
}

test('the page is pending until its last task has ended, also if one fails or ends twice', async (t) => {
  const data = rootData(t),
    end = beginPending(),
    failing = whilePending(Promise.reject(new Error('offline')));
  end();
  end();
  assert.deepEqual(data, { unsettled: '1' });
  await assert.rejects(failing, /offline/);
  assert.deepEqual(data, {});
});

test('a scheduled render is pending until it runs', (t) => {
  const data = rootData(t),
    frames = [],
    store = createStore(
      () => {},
      (run) => frames.push(run),
    );
  store.schedule();
  store.schedule();
  assert.deepEqual(data, { unsettled: '1' });
  frames.pop()();
  assert.deepEqual(data, {});
});
