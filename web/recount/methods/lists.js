// What the counting methods need of lists and texts, within the ES2020 that the pages keep to.

export const last = (list) => list[list.length - 1];

export const has = (object, name) => Object.prototype.hasOwnProperty.call(object, name);

const encoder = new TextEncoder();

/** The length of a text in UTF-8. */
export const byteLength = (text) => encoder.encode(text).length;

/** Orders texts by code point, which is also the order of their UTF-8 bytes. */
export function byCodePoints(a, b) {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at += 1;
  return (a.codePointAt(at) ?? -1) - (b.codePointAt(at) ?? -1);
}
