// What voters wrote, under the facilitator's hand: one press takes a word off wall, phones and report. It stays in the log with the reason,
// which can be changed afterwards, and one press shows it again.

import { Legacy } from '../components/legacy.jsx';
import { words as reasons } from '#words/covers';
import { el, keyed, setAttr, setShown, setText } from '../../shared/dom.js';
import { LANGS } from '../../shared/i18n.js';
import { isCards } from '../../shared/stacks.js';

/** @typedef {import('../state/context.js').Desk} Desk */
/** @typedef {import('../../shared/wire.js').Item} Item */

/** Each in all languages: the report may be read in another one than the desk's. The first is meant unless another is chosen, so it says the least. @type {Record<string, string>[]} */
const REASONS = ['cover_off', 'cover_rude', 'cover_names'].map((key) =>
  Object.fromEntries(LANGS.map((lang) => [lang, /** @type {any} */ (reasons)[lang][key]])),
);
const WORDS = 60; // the wall has room for fewer
const UNDO_MS = 10000;

/** Takes a word off wall, phones and report, and offers to show it again. @param {Desk} desk @param {string} item @param {string} word */
export async function coverWord(desk, item, word) {
  const answer = await desk.perform({ do: 'cover', item, word, text: REASONS[0] });
  if (answer.done)
    desk.notices.offer(
      'cover_done',
      {},
      { act: 'undo-cover', label: 'uncover', run: () => uncoverWord(desk, item, word) },
      UNDO_MS,
    );
}

/** @param {Desk} desk @param {string} item @param {string} word */
const uncoverWord = (desk, item, word) => desk.perform({ do: 'uncover', item, word });

/** @param {Desk} desk */
export function createCovers(desk) {
  const { i18n } = desk;
  const words = el('ul', { class: 'covers' }),
    covered = el('ul', { class: 'covered' });
  const title = el('h4', { class: 'side-title' }, i18n.t('cover_title')),
    covered_title = el('h4', { class: 'side-title' }, i18n.t('covered'));
  const root = el('section', { class: 'covers-part' }, title, words, covered_title, covered);

  /** @param {Item} item @param {{word: string, text: import('../../shared/wire.js').T}} one */
  function createCovered(item, { word, text }) {
    const why = i18n.pick(text).text,
      known = REASONS.map((reason) => i18n.pick(reason).text);
    const reason = el(
      'select',
      {
        class: 'input',
        'aria-label': i18n.t('cover_why', { word }),
        onchange: () =>
          desk.perform({ do: 'cover', item: item.id, word, text: REASONS[known.indexOf(reason.value)] ?? why }),
      },
      ...(known.includes(why) ? known : [why, ...known]).map((each) => el('option', { value: each }, each)),
    );
    reason.value = why;
    return el(
      'li',
      { 'data-covered': word },
      el('bdi', null, word),
      reason,
      el(
        'button',
        {
          type: 'button',
          class: 'button button-quiet',
          'data-act': 'uncover',
          onclick: () => uncoverWord(desk, item.id, word),
        },
        i18n.t('uncover'),
      ),
    );
  }

  return {
    root,
    /** @param {Item} item @param {import('../../shared/wire.js').Tally | null} tally @param {boolean} shown whether this screen shows results */
    update(item, tally, shown) {
      const texts = item.form?.ballot === 'texts';
      setShown(root, texts && shown);
      if (!texts) return;
      const spellings = /** @type {any} */ (tally?.result)?.spellings ?? {},
        // A sentence is no button: it has one beside it, in the list of ideas.
        terms = isCards(item) ? [] : (tally?.result?.ranking ?? []).flat().slice(0, WORDS);
      keyed(
        words,
        terms,
        (term) => `${item.id} ${term}`,
        (term) =>
          el(
            'li',
            null,
            el(
              'button',
              { type: 'button', class: 'button', 'data-act': 'cover', onclick: () => coverWord(desk, item.id, term) },
              el('bdi'),
            ),
          ),
        (node, term) => {
          const button = /** @type {Element} */ (node.firstElementChild);
          setAttr(button, 'data-word', term);
          setAttr(button, 'aria-disabled', desk.pending('cover', item.id) ? 'true' : null);
          setText(/** @type {Element} */ (button.firstElementChild), spellings[term] ?? term);
        },
      );
      setShown(title, terms.length > 0);
      const taken = item.covered ?? [];
      setShown(covered_title, taken.length > 0);
      keyed(
        covered,
        taken,
        ({ word, text }) => `${item.id} ${word} ${i18n.pick(text).text}`,
        (one) => createCovered(item, one),
        () => {},
      );
    },
  };
}

/** @param {{item: import('../../shared/wire.js').Item, tally: import('../../shared/wire.js').Tally | null, visible: boolean}} props */
export const HiddenTexts = ({ item, tally, visible }) => <Legacy create={createCovers} args={[item, tally, visible]} />;
