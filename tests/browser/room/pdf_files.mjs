// PDF files for the tests: presentations printed by Chromium, and small files written object by object.

import { launch } from '../engines/index.mjs';

/**
 * An Arabic presentation with embedded fonts. Its translucent text is drawn by pdf.js on a canvas of its own.
 * @param {number} pages
 * @returns {Promise<Buffer>}
 */
export async function arabicPdf(pages) {
  const page = (number) => `<section><h1>تحليل القطاع: الصفحة ${number}</h1><p>صناعة الأحذية والجلود (عيّنة)</p>
    <div style="width: ${5 + 4 * number}%"></div><p style="opacity: 0.6"><b>الصادرات</b> في ارتفاع <b>Exports</b></p></section>`;
  const style = `@page { size: 1280px 720px; margin: 0 } body { margin: 0; font: 44px "Noto Sans Arabic", sans-serif }
    section { height: 600px; padding: 40px 80px; overflow: hidden; break-inside: avoid } div { height: 70px; background: teal }`;
  const browser = await launch('chromium');
  try {
    const { raw } = await (await browser.context()).page();
    const sections = Array.from({ length: pages }, (_, at) => page(at + 1)).join('');
    await raw.setContent(`<html lang="ar" dir="rtl"><style>${style}</style>${sections}`);
    return await raw.pdf({ preferCSSPageSize: true, printBackground: true });
  } finally {
    await browser.close();
  }
}

const stream = (entries, data) => `<< ${entries} /Length ${data.length} >>\nstream\n${data}\nendstream`;

/**
 * @param {{content: string, resources?: string, annotations?: string}[]} pages of 160 by 90 points
 * @param {{objects?: string[], trailer?: string}} [more] the objects are numbered from 3
 * @returns {Buffer}
 */
function writePdf(pages, { objects = [], trailer = '' } = {}) {
  const numberOf = (at) => 3 + objects.length + 2 * at;
  const all = [
    '<< /Type /Catalog /Pages 2 0 R >>',
    `<< /Type /Pages /Count ${pages.length} /Kids [${pages.map((_, at) => `${numberOf(at)} 0 R`).join(' ')}] >>`,
    ...objects,
    ...pages.flatMap(({ content, resources = '', annotations = '' }, at) => [
      `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 160 90] /Resources << ${resources} >> /Annots [${annotations}] /Contents ${numberOf(at) + 1} 0 R >>`,
      stream('', content),
    ]),
  ];
  let file = '%PDF-1.7\n';
  let table = `xref\n0 ${all.length + 1}\n0000000000 65535 f \n`;
  for (const [at, object] of all.entries()) {
    table += `${String(file.length).padStart(10, '0')} 00000 n \n`;
    file += `${at + 1} 0 obj\n${object}\nendobj\n`;
  }
  const end = `trailer\n<< /Size ${all.length + 1} /Root 1 0 R ${trailer} >>\nstartxref\n${file.length}\n%%EOF\n`;
  return Buffer.from(file + table + end, 'latin1');
}

/** A page with text in a standard font that is not embedded. */
const textPage = (text, font = 'Helvetica') => ({
  content: `BT /F 30 Tf 10 35 Td (${text}) Tj ET`,
  resources: `/Font << /F << /Type /Font /Subtype /Type1 /BaseFont /${font} >> >>`,
});

/** @param {number} pages @param {string} [label] makes the pages differ from another file's */
export const plainPdf = (pages, label = 'Page') =>
  writePdf(Array.from({ length: pages }, (_, at) => textPage(`${label} ${at + 1}`)));

/** The empty password does not match its check values, so a reader has to ask for one. */
export function encryptedPdf() {
  const filler = `<${'ab'.repeat(32)}>`;
  return writePdf([textPage('Secret')], {
    objects: [`<< /Filter /Standard /V 1 /R 2 /P -4 /O ${filler} /U ${filler} >>`],
    trailer: '/Encrypt 3 0 R /ID [<00> <00>]',
  });
}

/** Five pages that need more than the file itself: a grey JPEG 2000 scan, a black JBIG2 scan, and three standard fonts. */
export function scansAndFontsPdf() {
  const bytes = (hex) => Buffer.from(hex.replaceAll(' ', ''), 'hex').toString('latin1');
  // 8 by 8 pixels in one tile with one empty packet, which decodes to the middle value.
  const jpeg2000 = bytes(
    'ff4f ff51 0029 0000 00000008 00000008 00000000 00000000 00000008 00000008 00000000 00000000 0001 070101' +
      'ff52 000c 00 00 0001 00 00 04 04 00 01 ff5c 0004 40 40 ff90 000a 0000 0000000f 00 01 ff93 00 ffd9',
  );
  // One page-information segment, 8 by 8 pixels, whose default pixel is black.
  const jbig2 = bytes('00000000 30 00 01 00000013 00000008 00000008 00000000 00000000 04 0000');
  const image = (filter, bits, data) =>
    stream(
      `/Subtype /Image /Width 8 /Height 8 /ColorSpace /DeviceGray /BitsPerComponent ${bits} /Filter /${filter}`,
      data,
    );
  const scan = (object) => ({ content: '160 0 0 90 0 0 cm /I Do', resources: `/XObject << /I ${object} 0 R >>` });
  return writePdf(
    [scan(3), scan(4), ...['Helvetica', 'Symbol', 'ZapfDingbats'].map((font) => textPage('abcdef', font))],
    {
      objects: [image('JPXDecode', 8, jpeg2000), image('JBIG2Decode', 1, jbig2)],
    },
  );
}

/** A page with two black annotations: the left half only on a screen, the right half only in print. */
export function annotatedPdf() {
  const stamp = (left, flags) =>
    `<< /Subtype /Stamp /F ${flags} /Rect [${left} 0 ${left + 80} 90] /AP << /N 3 0 R >> >>`;
  const objects = [stream('/Subtype /Form /BBox [0 0 80 90]', '0 0 80 90 re f')];
  return writePdf([{ content: '', annotations: `${stamp(0, 0)} ${stamp(80, 36)}` }], { objects });
}
