// The QR code that opens the console on a phone.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';

import { agenda } from './room/agenda.mjs';
import { violationsWherePossible } from './room/axe.mjs';
import { Desk } from './room/people.mjs';
import { few } from './room/sampling.mjs';
import { settle } from './room/settle.mjs';
import { facilitator, inEachEngine, server } from './room/suite.mjs';

inEachEngine(
  'the QR code of the phone remote',
  (place) => {
    test('is drawn only on request, holds the console’s link, and is hidden again when the dialog closes', async (t) => {
      const running = await server(t, agenda()),
        { pages } = (await facilitator(t, running)).welcome,
        desk = await Desk.open(await place.context(t), running),
        picture = join(running.folder, 'remote.png');
      async function opensLinks() {
        await desk.click('[data-act="addresses"]');
        await desk.sees('the warning', () => !!document.querySelector('[open] .remote-warning'));
        assert.equal(await desk.page.eval(() => document.querySelectorAll('[data-part="remote"] .qr').length), 0);
      }
      await opensLinks();
      await desk.click('[data-act="remote-qr"]');
      await settle(desk.page);
      assert.deepEqual(await violationsWherePossible(desk.page), []);
      await desk.page.eval(() =>
        document.querySelector('[data-part="remote"] .qr').scrollIntoView({ block: 'center' }),
      );
      await desk.page.screenshot(picture);
      const decoded = execFileSync('zbarimg', ['--quiet', '--raw', '--nodbus', picture], { encoding: 'utf8' });
      assert.ok(decoded.split('\n').includes(pages.desk), decoded);
      await desk.page.press('Escape');
      await opensLinks();
    });
  },
  few('chromium'),
);
