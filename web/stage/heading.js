// The top of most views: whether the vote is open or final, where we are (workshop, round, sample), the question large, and under it
// what was decided, or the question in a second language. The sample tag stands on every view that has content, so that nobody takes
// the samples for real results.

import { createAnnulledNote } from '../shared/annulled.js';
import { categoriesOf } from '../shared/categories.js';
import { el, keyed, setAttr, setShown, setText, setWords } from '../shared/dom.js';
import { createLogos } from '../shared/logos.js';
import { badgeText, secrecyOf } from '../shared/secrecy.js';
import { lags } from '../shared/result.js';
import { toneOf, verdictParts } from '../shared/sheet.js';
import { isByTables } from '../shared/projects.js';
import { hasVerdict } from '../shared/decision.js';
import { isCards } from '../shared/stacks.js';
import { showSampleLabel } from '../shared/sample_label.js';
import { secondOf } from './texts.js';

/** @typedef {import('./stage.js').Wall} Wall */
/** @typedef {import('./scene.js').Scene} Scene */
/** @typedef {import('../shared/i18n.js').I18n} I18n */

/** Whether people can still vote, or what they see is final: in words, for the back row. @param {I18n} i18n @param {Scene} scene @returns {{text: string, is: string}} */
export function statusOf(i18n, { item, status, view, stands, earlier, round, tally }) {
  if (isByTables(item)) return { text: i18n.t(`tables_${status}`), is: status };
  // Who writes an idea does not vote, and no idea is final.
  if (isCards(item) && !earlier) return { text: i18n.t(`status_${status}`), is: status };
  if (status === 'open') return { text: i18n.t('open'), is: 'open' };
  if (status === 'waiting') return { text: i18n.t('not_open'), is: 'waiting' };
  if (view === 'hidden') return { text: i18n.t('closed'), is: 'closed' };
  if (stands && !(tally && lags(tally))) return { text: i18n.t('final'), is: 'final' };
  return { text: earlier ? i18n.t('earlier_round', { n: round ?? 0 }) : i18n.t('closed'), is: 'closed' };
}

/**
 * What a closed round decided; where a part is adopted and the rest is open, `left` is that rest.
 * @param {I18n} i18n @param {Scene} scene @returns {{text: string, left: string, tone: string}|null}
 */
export function verdictOf(i18n, { item, view, status, tally }) {
  if (
    !item ||
    !hasVerdict(item, tally) ||
    isByTables(item) ||
    view === 'hidden' ||
    status !== 'closed' ||
    !tally?.result
  )
    return null;
  const parts = verdictParts(i18n, item, tally.sheet),
    tone = toneOf(tally.result.decision),
    then = i18n.t('then');
  if (parts.length === 0) return null;
  return { text: parts.join(then), left: tone === 'part' ? parts.slice(1).join(then) : '', tone };
}

/** Which round stands, where the last one came to nothing. @param {I18n} i18n @param {Scene} scene */
export function standingOf(i18n, { item, idle, round, stands, tally }) {
  if (idle) return i18n.t('round_idle', { idle: idle.round, n: round ?? 0 });
  const kept = tally?.result?.decision?.is === 'void' && !stands ? item?.stands : undefined;
  return kept === undefined ? '' : i18n.t('round_stands', { n: kept });
}

/** @param {Wall} wall */
export function createHeading({ i18n }) {
  const status = el('span', { class: 'tag tag-status' });
  const sample = el('span', { class: 'tag tag-sample' });
  const place = el('bdi', { class: 'place' });
  const round = el('span', { class: 'tag' }),
    secrecy = el('span', { class: 'tag tag-secrecy' }),
    locked = el('span', { class: 'tag', 'data-locked': '' });
  // A text in another language keeps its own direction inside a block that starts where the page starts.
  const title = el('bdi'),
    second = el('bdi'),
    note = el('bdi');
  const question = el('h1', { class: 'question' }, title);
  const made = el('span'),
    left = el('span'),
    verdict = el('p', { class: 'verdict' }, made, left),
    standing = el('p', { class: 'verdict-note' });
  const second_line = el('p', { class: 'second' }, second),
    note_line = el('p', { class: 'note' }, note);
  const annulled = createAnnulledNote(i18n),
    logos = createLogos(i18n, 'small'),
    categories = el('ul', { class: 'category-names' });
  const root = el(
    'header',
    { class: 'heading' },
    el('p', { class: 'eyebrow' }, status, sample, secrecy, round, locked, place, logos.root),
    question,
    verdict,
    standing,
    second_line,
    note_line,
    categories,
    annulled.root,
  );
  return {
    root,
    /**
     * @param {Scene} scene @param {import('../shared/store.js').State} state
     * @param {{kicker?: string, note?: boolean}} [more] what this view of the item is; whether its note stands under the question
     */
    update(scene, state, { kicker, note: with_note = false } = {}) {
      const { workshop } = state;
      if (!workshop) return;
      const is_vote = scene.item?.kind === 'vote';
      setShown(status, is_vote);
      if (is_vote) {
        const { text, is } = statusOf(i18n, scene);
        setText(status, text);
        setAttr(status, 'data-status', is);
      }
      showSampleLabel(sample, i18n, workshop);
      const name = i18n.pick(workshop.title);
      setWords(place, kicker === undefined ? name : { text: kicker, lang: i18n.lang, dir: i18n.dir });
      const rounds = (scene.item?.rounds ?? []).length > 1 || (scene.round ?? 1) > 1;
      setShown(round, rounds);
      if (rounds) setText(round, i18n.t('round', { n: scene.round ?? 0 }));
      setShown(locked, state.room.locked === true);
      setText(locked, i18n.t('door_closed'));
      // Who may know of a ballot whose it is, for the whole room to read.
      const badge = badgeText(i18n, scene.item);
      setShown(secrecy, badge !== '');
      setText(secrecy, scene.uncut ? `${badge} · ${i18n.t('secret_no_groups')}` : badge);
      setAttr(secrecy, 'data-secrecy', secrecyOf(scene.item));
      const words = i18n.pick(scene.item?.title);
      setWords(title, words);
      setAttr(question, 'data-long', words.text.length > 90);
      const said = verdictOf(i18n, scene);
      setShown(verdict, said !== null);
      setText(made, said?.text.slice(0, said.text.length - said.left.length) ?? '');
      setText(left, said?.left ?? '');
      setAttr(verdict, 'data-tone', said?.tone ?? null);
      setAttr(verdict, 'data-long', (said?.text.length ?? 0) > 60);
      setText(standing, standingOf(i18n, scene));
      setShown(standing, standing.textContent !== '');
      const next = secondOf(scene.item?.title, words.lang, workshop.languages);
      setShown(second_line, next !== null && said === null);
      setWords(second, next);
      setShown(note_line, with_note && scene.item?.note !== undefined);
      setWords(note, i18n.pick(scene.item?.note));
      const names = with_note ? categoriesOf(scene.item) : [];
      setShown(categories, names.length > 0);
      keyed(
        categories,
        names,
        ({ id }) => id,
        () => el('li', { class: 'tag' }),
        (node, category) => setWords(node, i18n.pick(category.name)),
      );
      logos.update(workshop);
      annulled.update(scene.item, scene.round);
    },
  };
}
