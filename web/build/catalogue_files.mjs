// The message files that pages fetch for a language that is not built into them. All are in one folder whose name has their hash, so a
// page needs no list of them.
// @ts-nocheck

import { createHash } from 'node:crypto';

import { CATALOGUES, LANGS, ROOM_SECTIONS, bookOf } from '../words/books.js';
import { bookFor } from './words.mjs';

/** The sections of each file. `stock` has the texts that the console puts into a workshop or prints on cards. */
const PARTS = {
  phone: [
    'core',
    'swot',
    'result',
    'sheet',
    'notices',
    'costs',
    'reasons',
    ...ROOM_SECTIONS.filter((name) => name.startsWith('phone')),
  ].join('+'),
  stage:
    'methods+core+result+swot+pages+phone/scores+phone/writing+sheet+notices+pictures+wall+costs+plan+loose_ends+reasons+stage',
  stock: 'core+scales+swot+costs+project_detail+covers+reasons+cards+ballots',
};

export const CATALOGUE_FOLDER = '/m/words/';

/** @returns {{folder: string, files: {name: string, plain: Buffer}[]}} `folder` replaces CATALOGUE_FOLDER in the pages */
export function catalogueFiles() {
  const hash = createHash('sha256').update(JSON.stringify([PARTS, CATALOGUES.map(bookOf)]));
  const folder = `m/words-${hash.digest('hex').slice(0, 10)}/`;
  const files = Object.entries(PARTS).flatMap(([part, sections]) =>
    CATALOGUES.filter((lang) => part === 'phone' || !LANGS.includes(lang)).map((lang) => {
      const book = bookFor(sections, lang);
      // Only a phone lacks the English messages.
      return {
        name: `${folder}${part}-${lang}.json`,
        plain: Buffer.from(JSON.stringify(part === 'phone' ? book : { [lang]: book[lang] })),
      };
    }),
  );
  return { folder: `/${folder}`, files };
}
