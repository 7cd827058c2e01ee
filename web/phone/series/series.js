// The projector's colours for a word cloud and for the options of a donut chart. Other charts have one colour, and so do their ballots.

import { setAttr, setVar } from '../../shared/dom.js';
import { SERIES_COUNT, seriesOf } from '../../shared/palette.js';
import { dress } from '../page.js';

const dark = matchMedia('(prefers-color-scheme: dark)');
let applied = '';
/** The lists of options that have their style rules. @type {string[]} */
const styled = [];

/** @type {import('../extras.js').Extra['decorate']} */
export function decorate(main, { session }, { name, item }) {
  const theme = dark.matches ? 'dark' : 'light',
    accent = session.state.workshop?.branding?.accent;
  if (applied !== theme + accent)
    seriesOf(theme, accent).forEach((colour, at) => setVar(main, `--series-${at}`, colour));
  applied = theme + accent;

  const ids = item?.options?.map(({ id }) => id) ?? [],
    is_donut =
      item?.chart === 'donut' && item.form?.ballot === 'choice' && !item.in_favour && ids.length <= SERIES_COUNT;
  if (is_donut && !styled.includes(String(ids))) {
    const scope = `[data-series="${styled.push(String(ids)) - 1}"]`;
    dress({
      css: ids.map((id, at) => `${scope} [data-option="${CSS.escape(id)}"]{--series:var(--series-${at})}`).join(''),
    });
  }
  setAttr(main, 'data-series', is_donut && name !== 'history' && styled.indexOf(String(ids)));
}
