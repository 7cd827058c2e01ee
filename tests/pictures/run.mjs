// ./dev pictures [NAME ...]: renews the pictures that the manual shows, or those whose file names contain a NAME.

import { basename } from 'node:path';

import { launch } from '../browser/engines/index.mjs';
import { pages, picturesIn } from '../docs/manual.mjs';
import { lanName } from '../support/packages.mjs';
import { Server } from '../support/server.mjs';
import { Camera, fileOf } from './camera.mjs';
import { SCENES } from './scenes.mjs';

const filters = process.argv.slice(2),
  files = pages
    .flatMap(picturesIn)
    .filter((file) => filters.length === 0 || filters.some((part) => basename(file).includes(part)));
if (files.length === 0) {
  console.error(`The manual has no picture named ${filters.join(' or ')}. See docs/images.`);
  process.exit(2);
}

const browser = await launch('chromium');
try {
  const blank = await (await browser.context()).page();
  for (const lang of ['en', 'ar'])
    for (const { names, agenda, play } of SCENES) {
      const wanted = names.filter((name) => files.includes(fileOf(name, lang)));
      if (wanted.length === 0) continue;
      const context = await browser.context({ still: true }),
        // A fixed public URL keeps this machine's address and port out of the pictures.
        server = await Server.start(agenda?.(lang) ?? null, ['--public-url', `http://${lanName}`]);
      try {
        await play({ context, server, lang, camera: new Camera(blank, lang, wanted) });
      } catch (error) {
        console.error(`The scene ${play.name} failed in ${lang}:`, error);
        process.exitCode = 1;
      } finally {
        await context.close();
        await server.stop();
      }
    }
} finally {
  await browser.close();
}
