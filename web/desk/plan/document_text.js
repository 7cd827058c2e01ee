// The words of a document, in which untranslated texts are looked up. Entities are punctuation, which that search ignores. Pure.

import { xmlParts } from '../files/office_archive.js';

/** @param {string} html */
export const textOfPage = (html) => html.slice(html.indexOf('<body')).replace(/<[^>]*>|&#?\w+;/gu, ' ');

/** A word may be split between two runs of a paragraph. @param {Uint8Array} bytes */
export const textOfWordFile = (bytes) =>
  new TextDecoder()
    .decode(xmlParts(bytes)?.['word/document.xml'])
    .replace(/<\/w:p>|<w:(?:br|tab)\b[^>]*>|&#?\w+;/gu, ' ')
    .replace(/<[^>]*>/gu, '');
