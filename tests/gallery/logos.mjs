// Four sample logos: a dark, a coloured and a light one on transparent backgrounds, and an opaque JPEG.

import { hashOf } from '../images/jpeg.mjs';

const LOGOS = [
  { text: 'Sample Chamber', colour: '#14284b', w: 720, h: 200, backdrop: 'light' },
  { text: '', colour: '#d9731a', w: 300, h: 300, backdrop: 'any' },
  { text: 'Sample Fund', colour: '#ffffff', w: 620, h: 200, backdrop: 'dark' },
  { text: 'عيّنة', colour: '#0b6e4f', w: 400, h: 200 },
];

/** Runs in a page. */
function drawLogo({ text, colour, w, h, backdrop }) {
  const canvas = Object.assign(document.createElement('canvas'), { width: w, height: h });
  const pen = canvas.getContext('2d');
  pen.fillStyle = backdrop ? 'transparent' : '#fff';
  pen.fillRect(0, 0, w, h);
  Object.assign(pen, { fillStyle: colour, strokeStyle: colour, lineWidth: h / 7, textBaseline: 'middle' });
  pen.arc(h / 2, h / 2, h / 3, 0.6, 5.7);
  pen.stroke();
  pen.font = 'bold 72px sans-serif';
  pen.fillText(text, h, h / 2, w - h - 10);
  return canvas.toDataURL(backdrop ? 'image/png' : 'image/jpeg').split(',')[1];
}

/** @typedef {{file: Buffer, image: object}} Logo `image` is as an agenda names it */

/** @param {any} page any page, to draw in @returns {Promise<Logo[]>} */
export const drawLogos = (page) =>
  Promise.all(
    LOGOS.map(async (logo) => {
      const file = Buffer.from(await page.eval(drawLogo, logo), 'base64'),
        { w, h, backdrop } = logo;
      return { file, image: { full: hashOf(file), small: hashOf(file), w, h, backdrop, alt: 'Sample logo' } };
    }),
  );
