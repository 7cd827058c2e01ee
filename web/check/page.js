// The page: where a file is dropped, what was found, and a card for each round, as on the records page.

import { createRoundCard } from '../records/round_card.js';
import { el, keyed, setShown, setText, setWords } from '../shared/dom.js';
import { empty, itemsInOrder, reduce } from '../shared/store.js';
import { WELCOME } from '../shared/wire.js';
import { showSampleLabel } from '../shared/sample_label.js';
import { createFileDrop } from './file_drop.js';
import { createFinding } from './finding.js';
import { pageHeader } from './page_header.js';
import { createRefusals } from './refusals.js';

/** @typedef {import('../shared/i18n.js').I18n} I18n */
/** @typedef {import('./check.js').Desk} Desk */
/** @typedef {import('./examine.js').Examined} Examined */

/**
 * @param {object} world
 * @param {I18n} world.i18n
 * @param {ReturnType<typeof import('../shared/theme.js').createTheme>} world.theme
 * @param {(files: Iterable<File>) => void} world.take
 * @param {(brought: {code?: string, key?: string}) => void} world.bring what the reader has from elsewhere than the file
 */
export function createPage({ i18n, theme, take, bring }) {
  const files = el('ul', { class: 'small files' }),
    stranger = el('p', { class: 'wrong', role: 'alert' });
  const drop = createFileDrop(i18n, i18n.t('drop_here'), i18n.t('drop_more'), take);
  drop.root.append(files, stranger);
  const field = (/** @type {'code'|'key'} */ name) => {
    /** @type {string | null} */
    let submitted = null;
    const input = el('input', {
      type: 'text',
      name,
      id: name,
      class: 'input',
      dir: 'ltr',
      autocomplete: 'off',
      spellcheck: 'false',
      'aria-describedby': `${name}-why`,
      // A complete check code is verified without waiting for Enter.
      oninput() {
        submitted = name === 'code' && input.value.match(/[\p{L}\p{N}]/gu)?.length === 8 ? input.value : null;
        if (submitted !== null) bring({ code: submitted });
      },
      onchange: () => input.value !== submitted && bring({ [name]: input.value }),
    });
    return input;
  };
  const code = field('code'),
    key = field('key'),
    bad_code = el('p', { class: 'wrong', role: 'alert' }),
    bad_key = el('p', { class: 'wrong', role: 'alert' });
  const bar = el('progress', { max: '1', 'aria-label': i18n.t('reading_file') }),
    busy = el('div', { class: 'busy' }, el('p', null, i18n.t('reading_file')), bar);
  const failed = el('p', { class: 'banner banner-bad', role: 'alert' });
  const finding = createFinding(i18n),
    rounds = el('div', { class: 'votes' }),
    other = createRefusals(i18n, 'h2'),
    title = el('bdi'),
    sample = el('span', { class: 'chip chip-sample' });
  const results = el(
    'section',
    { class: 'rounds', 'aria-label': i18n.t('results_all') },
    el('h2', null, title, ' ', sample),
    rounds,
    el('div', { class: 'card', 'data-part': 'other-refused' }, other.root),
  );
  /** @type {WeakMap<Element, {card: ReturnType<typeof createRoundCard>, omitted: HTMLElement, refusals: ReturnType<typeof createRefusals>}>} */
  const cards = new WeakMap();

  const root = el(
    'div',
    { class: 'records recount' },
    pageHeader(
      i18n,
      theme,
      i18n.t('check_page'),
      el('a', { href: '#compare', 'data-act': 'compare' }, i18n.t('compare_title')),
    ),
    el(
      'main',
      { class: 'records-main' },
      el('p', { class: 'soft lead' }, i18n.t('check_page_text')),
      el(
        'section',
        { class: 'card take screen-only', 'aria-label': i18n.t('drop_here') },
        el(
          'div',
          { class: 'elsewhere' },
          el('label', { for: 'code' }, i18n.t('code_label')),
          code,
          el('p', { class: 'soft small', id: 'code-why' }, i18n.t('code_why')),
          bad_code,
        ),
        drop.root,
        el('div', { role: 'status', class: 'status' }, busy),
        el(
          'details',
          { class: 'elsewhere' },
          el('summary', null, i18n.t('elsewhere')),
          el('label', { for: 'key' }, i18n.t('log_key')),
          key,
          el('p', { class: 'soft small', id: 'key-why' }, i18n.t('log_key_why')),
          bad_key,
        ),
      ),
      failed,
      finding.root,
      results,
    ),
  );

  drop.acceptIn(root);
  /** @type {File | null} */
  let shown_log = null;

  return {
    root,
    /** @param {Desk} desk */
    update(desk) {
      const { examined } = desk;
      if (document.activeElement !== code) code.value = desk.code;
      if (document.activeElement !== key) key.value = desk.key;
      setText(stranger, desk.stranger ? i18n.t(desk.stranger.problem, { name: desk.stranger.name }) : '');
      setText(bad_code, examined?.end === 'bad-code' ? i18n.t('bad_code') : '');
      setText(bad_key, examined?.end === 'bad-key' ? i18n.t('bad_key') : '');
      keyed(
        files,
        [
          ...(desk.log ? [i18n.t('file_log', { name: desk.log.name })] : []),
          ...(desk.log && desk.is_archive ? [i18n.t('only_the_log')] : []),
          ...(desk.note ? [i18n.t('file_note', { name: desk.note.name })] : []),
        ],
        (line) => line,
        (line) => el('li', { dir: 'auto' }, line),
      );
      setShown(busy, desk.view === 'busy');
      bar.value = desk.share;
      setShown(failed, desk.view === 'unreadable' || desk.view === 'failed');
      setText(failed, i18n.t(desk.view === 'unreadable' ? 'unreadable_file' : 'page_failed'));
      const done = desk.view === 'done' && examined?.end === 'done' ? examined : null;
      const state = done?.workshop
        ? reduce(
            empty,
            /** @type {any} */ ({
              type: WELCOME,
              entry: done.finding?.entries,
              workshop: done.workshop,
              tallies: done.tallies,
            }),
          )
        : null;
      finding.update(done);
      // On a phone, the finding for a new file would be below the screen.
      if (done && desk.log !== shown_log) finding.root.firstElementChild?.scrollIntoView({ block: 'nearest' });
      if (done) shown_log = desk.log;
      setShown(results, state !== null);
      if (!done || !state) return;
      setWords(title, i18n.pick(state.workshop?.title));
      showSampleLabel(sample, i18n, state.workshop);
      const refused = done.finding?.refused.get('') ?? [];
      other.update(i18n.t('not_counted_other'), refused);
      setShown(/** @type {Element} */ (other.root.parentElement), refused.length > 0);
      drawRounds(done, state);
    },
  };

  /** @param {Examined} done @param {import('../shared/store.js').State} state */
  function drawRounds({ finding: found }, state) {
    // With this status every card shows its check code. There is no second count to give a verdict on.
    const check = /** @type {import('../records/checker.js').Check} */ ({
      status: 'right',
      verdicts: [],
      book: null,
      at: 1,
    });
    const all = itemsInOrder(state)
      .filter((item) => item.kind === 'vote')
      .flatMap((item) => (item.rounds ?? []).map(({ round }) => ({ item, round })));
    keyed(
      rounds,
      all,
      ({ item, round }) => `${item.id}/${round}`,
      () => {
        const card = createRoundCard(i18n),
          omitted = el('p', { class: 'soft small', 'data-part': 'edited-projects' }),
          refusals = createRefusals(i18n, 'h4');
        card.root.append(omitted, refusals.root);
        cards.set(card.root, { card, omitted, refusals });
        return card.root;
      },
      (node, { item, round }) => {
        const parts = cards.get(node);
        if (!parts) return;
        parts.card.update(state, item, round, check);
        setText(parts.omitted, i18n.t('edited_projects'));
        setShown(parts.omitted, /** @type {any} */ (item.rounds)[round - 1].has_edited_projects);
        parts.refusals.update(i18n.t('not_counted'), round === item.round ? (found?.refused.get(item.id) ?? []) : []);
      },
    );
  }
}
