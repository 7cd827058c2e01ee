// Which pictures the gallery takes: every layout with every number of options and voters. The other settings are spread over them so
// that each layout is seen with as many pairs of settings as possible. Pure, and the same on every run.

import { LAYOUTS } from './layouts.mjs';

/**
 * @typedef {object} Picture
 * @property {string} name also that of its file
 * @property {string} layout
 * @property {number} count of options
 * @property {number} voters
 * @property {'open' | 'closed'} [status]
 * @property {'ar' | 'en'} lang
 * @property {'light' | 'dark' | 'contrast'} theme
 * @property {string} size
 * @property {boolean} long long labels and titles, in a workshop with a long address, Wi-Fi, an accent colour and four logos
 */

const COUNTS = [2, 5, 12, 40];
/** A full room is what people mostly see, so it is shown twice: open and closed. */
const VOTERS = [0, 1, 60, 60];
const SETTINGS = {
  status: ['open', 'closed'],
  lang: ['ar', 'en'],
  theme: ['light', 'dark'],
  size: ['1920x1080', '1024x768'],
  long: [false, true],
};

const COMBINATIONS = Object.entries(SETTINGS).reduce(
  (all, [name, values]) => all.flatMap((one) => values.map((value) => ({ ...one, [name]: value }))),
  [{}],
);

/** @param {object} settings */
function pairsOf(settings) {
  const values = Object.entries(settings).map((entry) => entry.join('='));
  return values.flatMap((one, at) => values.slice(at + 1).map((other) => `${one} ${other}`));
}

/** @param {Omit<Picture, 'name'>} picture */
const nameOf = ({ layout, count, voters, status, lang, theme, size, long }) =>
  [layout, count && `${count}o`, `${voters}v`, status, lang, theme, size.split('x')[0], long ? 'long' : 'short']
    .filter(Boolean)
    .join('-');

/** @param {string} layout @param {number} turn varies the choice between layouts @returns {Picture[]} */
function picturesOf(layout, turn) {
  const { counts = COUNTS, voters: crowds = VOTERS, fixed } = LAYOUTS[layout];
  const seen = new Map(),
    pictures = [];
  const repeats = (settings) => pairsOf(settings).reduce((sum, pair) => sum + (seen.get(pair) ?? 0), 0);
  const order = COMBINATIONS.map((_, at) => COMBINATIONS[(at + 11 * turn) % COMBINATIONS.length]);
  for (const count of counts)
    for (const [column, voters] of crowds.entries()) {
      const is_last = column === crowds.length - 1;
      const given = {
        ...(crowds === VOTERS && voters === 60 && { status: is_last ? 'closed' : 'open' }),
        // Twelve options must fit one full-HD screen.
        ...(count === 12 && is_last && { size: '1920x1080', long: false }),
        ...(count === 5 && is_last && { theme: 'contrast' }),
        ...fixed,
      };
      const best = order
        .map((settings) => ({ count, voters, ...settings, ...given }))
        .filter((one) => !pictures.some(({ name }) => name === nameOf({ layout, ...one })))
        .reduce((least, one) => (repeats(one) < repeats(least) ? one : least));
      for (const pair of pairsOf(best)) seen.set(pair, (seen.get(pair) ?? 0) + 1);
      pictures.push({ name: nameOf({ layout, ...best }), layout, ...best });
    }
  return pictures;
}

export const allPictures = () => Object.keys(LAYOUTS).flatMap(picturesOf);
