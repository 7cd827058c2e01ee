// What stays at the thumb, always in sight: what is left to give, why a touch changed nothing, and the buttons. Send and
// abstain are equal in size. Where a ballot has several steps the next one is the main button, and sending early says what the
// rest will count as.

import { el, keyed, setAttr, setClass, setShown, setText, setVar } from '../shared/dom.js';

const PIPS = 12; // so many points are drawn as dots; more as a bar

/** @param {string} action */
export const buttonElement = (action, look = '') =>
  el('button', { class: `button ${look}`, type: 'button', 'data-action': action });

/** @param {import('../shared/i18n.js').I18n} i18n */
export function createDock(i18n) {
  const left_text = el('strong', { class: 'num', 'data-left': '' }),
    pips = el('span', { class: 'pips', 'aria-hidden': 'true' });
  const fill = el('i'),
    meter = el('span', { class: 'meter', 'aria-hidden': 'true' }, fill);
  const act = el('button', { class: 'button button-quiet', type: 'button', onclick: () => helped() });
  const left_line = el('div', { class: 'left' }, left_text, pips, act, meter);
  let helped = () => {};
  const hint_line = el('p', { class: 'hint' });
  const next = buttonElement('next', 'button-act'),
    send = buttonElement('send'),
    abstain = buttonElement('abstain');
  const both = el('div', { class: 'both' }, next, send, abstain),
    inner = el('div', { class: 'dock-inner' }, hint_line, left_line, both);
  return {
    root: el('div', { class: 'dock' }, inner),
    inner,
    next,
    send,
    abstain,
    left: left_text,
    /**
     * @param {import('./kinds.js').Left|null|undefined} left @param {import('./kinds.js').Ahead|null|undefined} ahead @param {import('./kinds.js').Hand['touch']} touch
     * @param {{sent?: boolean, hint?: string, strong?: boolean, verb?: string}} how hint: what stands over the buttons; strong: it answers a touch; verb: the key of the words for sending
     */
    update(left, ahead, touch, { sent, hint = '', strong = false, verb = 'send' }) {
      const all = left?.all ?? 0,
        given = left?.given ?? 0,
        bar = left?.bar || all > PIPS;
      setShown(hint_line, !sent && !!hint);
      setClass(hint_line, 'hint-strong', strong);
      setText(hint_line, hint);
      setShown(left_line, !sent && !!left);
      setText(left_text, left?.text ?? '');
      setShown(pips, all > 0 && !bar);
      keyed(
        pips,
        !bar ? Array.from({ length: all }, (_, i) => i) : [],
        String,
        () => el('i'),
        (pip, i) => setAttr(pip, 'data-given', i < given),
      );
      setShown(meter, !!bar);
      setShown(act, !!left?.act);
      setText(act, left?.act?.text ?? '');
      setAttr(act, 'data-action', left?.act?.name);
      helped = () => void (left?.act && touch(left.act.change));
      setClass(meter, 'over', given > all);
      setVar(fill, '--v', Math.min(1, given / (all || 1)).toFixed(3));
      setShown(both, !sent);
      setShown(next, !!ahead);
      setText(next, ahead?.text ?? '');
      setClass(send, 'button-act', !ahead);
      setClass(send, 'button-quiet', !!ahead);
      setText(send, ahead?.early || i18n.t(verb));
      setText(abstain, i18n.t('abstain'));
    },
  };
}
