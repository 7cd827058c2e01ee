// Saves pages as the manual's pictures. They are WebP files, because the program embeds them for its help pages.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { settle } from '../browser/room/settle.mjs';
import { top } from '../support/packages.mjs';

const QUALITY = 0.8;

/** @param {string} name @param {string} lang */
export const fileOf = (name, lang) => `docs/images/${name}${lang === 'en' ? '' : `.${lang}`}.webp`;

const dataUrl = (png) => `data:image/png;base64,${png.toString('base64')}`;

/** Runs in the browser. @returns {Promise<string>} base64 */
async function encodeWebp(src, quality) {
  const image = Object.assign(new Image(), { src });
  await image.decode();
  const canvas = Object.assign(document.createElement('canvas'), { width: image.width, height: image.height });
  canvas.getContext('2d').drawImage(image, 0, 0);
  return canvas.toDataURL('image/webp', quality).split(',')[1];
}

/** @param {string} [selector] of a part of the page @returns {Promise<Buffer>} a PNG file */
export async function photograph({ page }, selector) {
  await settle(page);
  return selector ? page.raw.locator(selector).screenshot() : page.screenshot();
}

export class Camera {
  /** @param {object} blank an empty browser page @param {string} lang @param {string[]} wanted other pictures are skipped */
  constructor(blank, lang, wanted) {
    Object.assign(this, { blank, lang, wanted });
  }

  /** @param {string} name @param {string} [selector] */
  async save(name, person, selector) {
    if (this.wanted.includes(name)) await this.#write(name, await photograph(person, selector));
  }

  /** @param {string} name @param {Buffer[]} pngs @param {{height: number, columns?: number, captions?: string[]}} layout */
  async saveTogether(name, pngs, { height, columns = pngs.length, captions = [] }) {
    if (!this.wanted.includes(name)) return;
    const figures = pngs.map((png, at) => `<div>${captions[at] ?? ''}<img src="${dataUrl(png)}"></div>`);
    await this.blank.viewport(1920, 1080);
    await this.blank.raw.setContent(`<style>
      main { display: inline-grid; grid-template-columns: repeat(${columns}, auto); gap: 20px; padding: 20px;
        background: #dcd6ca; color: #17212b; font: bold 24px/40px sans-serif; }
      img { display: block; height: ${height}px; border-radius: 6px; }
    </style><main dir="${this.lang === 'ar' ? 'rtl' : 'ltr'}">${figures.join('')}</main>`);
    await this.#write(name, await this.blank.raw.locator('main').screenshot());
  }

  async #write(name, png) {
    const file = fileOf(name, this.lang);
    writeFileSync(join(top, file), await this.blank.eval(encodeWebp, dataUrl(png), QUALITY), 'base64');
    console.log(file);
  }
}
