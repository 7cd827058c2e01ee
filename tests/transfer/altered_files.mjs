// Workshop files with other members than they were saved with.

import { hashOf, jpeg } from '../images/jpeg.mjs';
import { membersOf, zipOf } from './archives.mjs';

/** The file with members replaced, or removed if they are null. */
export const changed = (file, changes) =>
  zipOf(Object.entries({ ...Object.fromEntries(membersOf(file)), ...changes }).filter(([, bytes]) => bytes !== null));

export const textOf = (file, name) => membersOf(file).get(name).toString();
export const manifestWith = (file, change) => {
  const manifest = JSON.parse(textOf(file, 'manifest.json'));
  return JSON.stringify({ ...manifest, ...change(manifest) });
};

export function withImages(file, count) {
  const bytes = 700 * 1024,
    added = Array.from({ length: count }, (_, at) => jpeg(100 + at, { bytes }));
  const manifest = manifestWith(file, ({ images }) => ({ images: [...images, ...added.map(hashOf)] }));
  const members = Object.fromEntries(added.map((image) => [`images/${hashOf(image)}`, image]));
  return { added, bytes: changed(file, { ...members, 'manifest.json': manifest }) };
}
