// Late modules that only some workshops need, and how they take part in the page: each may add to the view, or show its own instead.

/** @typedef {import('./phone.js').Context} Context */
/** @typedef {{name: string, item: import('../shared/wire.js').Item|null}} Shown */
/** @typedef {{name: string, items?: string[], create: (context: Context) => import('./phone.js').Mounted}} Screen `items`: past ones that it shows */
/**
 * @typedef {object} Extra
 * @property {(context: Context, shown: Shown) => Screen|null} screenOf a view to show in place of the usual one
 * @property {(main: HTMLElement, context: Context, shown: Shown) => void} decorate called after each update of the view
 */

/** The first one that has a screen gets it. */
const NAMES = ['card', 'questions', 'survey', 'pictures', 'branding', 'series', 'links', 'reasons', 'results'];

/** @param {import('./late.js').Late} late @returns {Partial<Extra>[]} those that have arrived */
export const extrasIn = (late) => NAMES.map(late.get).filter(Boolean);

/** @param {import('../shared/store.js').State} state @returns {string[]} */
export function wantedExtras({ workshop, stage, items }) {
  const wanted = [
    workshop?.admission === 'cards',
    stage.questions,
    workshop?.self_paced,
    Object.values(items).some(({ image, options }) => image || options?.some((option) => option.image)),
    workshop?.branding,
    Object.values(items).some(({ chart, form }) => chart === 'donut' || form?.result === 'words'),
    Object.values(items).some(({ note }) => /:\/\//.test(JSON.stringify(note))),
    Object.values(items).some(({ reasons }) => reasons),
  ];
  return NAMES.filter((_, at) => wanted[at]);
}
