// A workshop's slides as LibreOffice draws them.

import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';

import { slidesIn } from '../browser/meaning/documents.mjs';
import { bytes } from '../browser/room/taken_home.mjs';

const run = promisify(execFile);

/**
 * @param {import('../support/server.mjs').Server} server whose folder takes the intermediate files @param {string} lang
 * @returns {Promise<(title: string, width: number) => Promise<Buffer[]>>} draws the slides with a title, as PNG images
 */
export async function slideImages(server, lang) {
  const { body } = await bytes(server, `slides.pptx?lang=${lang}`),
    slides = slidesIn(body),
    name = join(server.folder, `slides-${lang}`),
    profile = `-env:UserInstallation=${pathToFileURL(join(server.folder, 'libreoffice'))}`;
  writeFileSync(`${name}.pptx`, body);
  await run('soffice', [profile, '--headless', '--convert-to', 'pdf', '--outdir', server.folder, `${name}.pptx`]);

  async function draw(number, width) {
    const options = `-png -f ${number} -l ${number} -scale-to ${width}`.split(' ');
    return (await run('pdftoppm', [...options, `${name}.pdf`], { encoding: 'buffer', maxBuffer: 2 ** 26 })).stdout;
  }
  return (title, width) =>
    Promise.all(slides.flatMap(({ lines }, at) => (lines[0].startsWith(title) ? draw(at + 1, width) : [])));
}
