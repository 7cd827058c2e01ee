// The pages that are built into the program, which stores them only as gzip.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';

import { emptyServer } from '../transfer/workshops.mjs';

test('every page has the same content with and without compression', async (t) => {
  const { ready } = await emptyServer(t),
    get = async (path, encoding) => {
      const answer = await fetch(`http://${ready.listen}${path}`, { headers: { 'accept-encoding': encoding } });
      return { headers: answer.headers, body: Buffer.from(await answer.arrayBuffer()) };
    },
    bundles = new Set(String((await get('/desk', 'gzip')).body).match(/\/m\/[\w-]+\.m?js\b/g));
  assert.ok(bundles.size > 0, 'the console names its on-demand bundles');
  for (const path of ['/', '/desk', '/check', '/stage/123456', '/records/123456', ...bundles]) {
    const [plain, compressed] = await Promise.all([get(path, 'identity'), get(path, 'gzip')]),
      digest = createHash('sha256').update(plain.body).digest('base64url').slice(0, 22);
    assert.deepEqual([plain.headers.get('content-encoding'), plain.headers.get('etag')], [null, `W/"${digest}"`], path);
    assert.equal(compressed.headers.get('content-encoding'), 'gzip', path);
    assert.ok(plain.body.equals(compressed.body), path);
  }
});
