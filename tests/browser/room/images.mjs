// JPEG images for tests, drawn by a browser, and their upload.

import { upload } from '../../images/client.mjs';
import { hashOf } from '../../images/jpeg.mjs';

/** Runs in a page. */
function drawJpeg(label, hue, width, height) {
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const pen = canvas.getContext('2d');
  pen.fillStyle = `hsl(${hue} 60% 88%)`;
  pen.fillRect(0, 0, width, height);
  pen.fillStyle = pen.strokeStyle = `hsl(${hue} 60% 30%)`;
  pen.lineWidth = height / 30;
  pen.strokeRect(0, 0, width, height);
  Object.assign(pen, { font: `bold ${height / 3}px sans-serif`, textAlign: 'center', textBaseline: 'middle' });
  pen.fillText(label, width / 2, height / 2);
  return canvas.toDataURL('image/jpeg', 0.7).split(',')[1];
}

export class Images {
  /** @type {Map<string, Buffer>} by hash */
  files = new Map();

  /** @param {any} page any page, to draw in */
  constructor(page) {
    this.page = page;
  }

  /** @returns {Promise<object>} an image as an agenda names it */
  async draw(label, w = 640, h = 480) {
    const hue = this.files.size * 37,
      hashes = [];
    for (const scale of [1, 320 / Math.max(w, h, 640)]) {
      const data = await this.page.eval(drawJpeg, label, hue, Math.round(w * scale), Math.round(h * scale));
      const bytes = Buffer.from(data, 'base64'),
        hash = hashOf(bytes);
      this.files.set(hash, bytes);
      hashes.push(hash);
    }
    return { full: hashes[0], small: hashes[1], w, h, alt: { ar: `صورة ${label}`, en: `Image ${label}` } };
  }

  /** @param {import('../../support/server.mjs').Server} server @param {string[]} [hashes] all by default */
  upload({ port, code, keys }, hashes = [...this.files.keys()]) {
    return upload({ listen: `127.0.0.1:${port}`, code, keys }, ...hashes.map((hash) => this.files.get(hash)));
  }
}
