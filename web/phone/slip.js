// What I voted, as a slip of paper with a stamp: on its way (amber), counted (green, with the receipt) or not counted
// (red, with the reason). It stays after the vote has closed. A secret choice is shown only on request, and briefly.

import { el, keyed, setAttr, setShown, setText, setWords } from '../shared/dom.js';
import { showsCheckCode } from '../shared/purpose.js';
import { buttonElement } from './dock.js';
import { badgeElement } from './paper.js';
import { createCode, setSign, signElement } from './parts.js';

/** @typedef {import('../shared/i18n.js').I18n} I18n */
/** @typedef {import('../shared/wire.js').Item} Item */
/** @typedef {import('./voting.js').Standing} Standing */

const SLOW_MS = 1000;
const LONG_MS = 10000;
const SECRET_SHOWN_MS = 8000;

/** Why, and what to do: in the phone's words, which may come late, else in the server's. @param {I18n} i18n @param {import('../shared/wire.js').Message|null} refusal */
export const reasonText = (i18n, refusal) =>
  refusal ? i18n.t(`refused_${refusal.reason.replace('-', '_')}`, {}, refusal.text) : '';

/** @param {Standing} standing */
export function shownBallot({ name, pending, mine, draft }) {
  return name === 'kept' && pending ? pending.ballot : name === 'counted' && mine ? mine.ballot : draft;
}

/** @param {I18n} i18n @param {(item: Item) => import('./kinds.js').Kind|null} kindOf */
export function createSlip(i18n, kindOf) {
  const sign = signElement('kept'),
    word = el('strong'),
    more = el('p', { class: 'small slip-more' });
  const receipt = createCode('receipt');
  const abstained = el('p', { class: 'slip-abstained' }),
    list = el('ol', { class: 'slip-list' });
  let shown_until = 0,
    redraw = () => {};
  const reveal = buttonElement('show-choice', 'button-quiet'),
    actions = el('div', { class: 'slip-actions' }, receipt.root, reveal);
  const root = el(
    'div',
    { class: 'slip' },
    el('div', { class: 'stamp' }, el('p', { class: 'stamp-word' }, sign, word), more, list, abstained, actions),
  );
  reveal.onclick = () => {
    shown_until = Date.now() < shown_until ? 0 : Date.now() + SECRET_SHOWN_MS;
    redraw();
  };
  return {
    root,
    actions,
    /** @param {Item} item @param {Standing} standing @param {number} waited_ms since it was sent */
    update(item, standing, waited_ms) {
      const { name, pending, mine, refusal } = standing,
        ballot = shownBallot(standing);
      const is_secret = item.secrecy === 'secret',
        is_covered = is_secret && Date.now() >= shown_until,
        abstains = Object.keys(ballot).length === 0 && !is_covered;
      redraw = () => this.update(item, standing, waited_ms);
      setShown(reveal, is_secret && !ballot.withheld);
      setText(reveal, i18n.t(is_covered ? 'show_choice' : 'hide_choice'));
      setAttr(root, 'data-stamp', name);
      setSign(sign, name === 'draft' ? 'waiting' : name);
      if (name === 'kept') {
        const busy = pending?.waits === 'not-saving';
        setText(word, i18n.t(waited_ms < SLOW_MS || busy ? 'kept' : 'kept_waiting'));
        setText(more, busy || waited_ms >= LONG_MS ? i18n.t('kept_long') : '');
      } else if (name === 'counted') {
        setText(word, i18n.t(abstains ? 'counted_abstain' : 'counted'));
        setText(
          more,
          standing.is_automatic
            ? i18n.t('sent_automatically')
            : (!abstains && !is_covered && !ballot.withheld && kindOf(item)?.unused?.(i18n, item, ballot)) || '',
        );
      } else {
        setText(word, i18n.t(name === 'refused' ? 'refused' : 'never_sent'));
        setText(more, name === 'refused' ? reasonText(i18n, refusal) : '');
      }
      setShown(more, more.textContent !== '');
      receipt.update(i18n, name === 'counted' ? mine?.code : null, showsCheckCode(item));
      setShown(abstained, abstains && name !== 'counted');
      setText(abstained, i18n.t('abstained'));
      const lines = kindOf(item)?.lines(i18n, item, ballot) ?? [];
      keyed(
        list,
        lines,
        ({ id }) => id,
        () =>
          el(
            'li',
            null,
            badgeElement(),
            el('bdi', { class: 'slip-name' }),
            el('span', { class: 'slip-mark num', dir: 'auto' }),
          ),
        (row, { id, number, text, mark }) => {
          const [badge, name, value] = row.children;
          setAttr(row, 'data-chosen', id);
          setText(badge, number ? i18n.number(number) : '');
          setShown(badge, !!number);
          setWords(name, text);
          setText(value, mark ?? '');
          setShown(value, !!mark);
        },
      );
      setShown(list, lines.length > 0 && !is_covered);
    },
  };
}
