// Walks the tags of an XML part. Pure.

import { strFromU8 } from 'fflate';
import { Parser } from 'saxen';

/** @param {string} name */
const withoutPrefix = (name) => name.slice(name.indexOf(':') + 1);

/**
 * @param {Uint8Array | undefined} xml
 * @param {(name: string, attributes: Record<string, string>) => void} onTag names are without their namespace prefix
 * @param {(text: string) => void} [onText]
 */
export function scanXml(xml, onTag, onText = () => {}) {
  if (!xml) return;
  const parser = new Parser();
  parser.on('openTag', (name, attributes, decode) => {
    const pairs = Object.entries(attributes()).map(([key, value]) => [withoutPrefix(key), decode(value)]);
    onTag(withoutPrefix(name), Object.fromEntries(pairs));
  });
  parser.on('text', onText);
  parser.parse(strFromU8(xml));
}
