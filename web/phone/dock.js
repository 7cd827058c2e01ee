// A ballot's actions. The bar at the bottom is always in view: it has the one main button, what is left to give, and why a tap changed
// nothing. Everything else is a quiet link after the options.

import { el, keyed, setAttr, setClass, setShown, setText, setVar } from '../shared/dom.js';

const PIPS = 8; // so many points are drawn as dots; more as a bar

/** @param {string} action */
export const buttonElement = (action, look = '') =>
  el('button', { class: `button ${look}`, type: 'button', 'data-action': action });

/**
 * @typedef {object} DockState
 * @property {boolean} [sent]
 * @property {string} [hint] shown above the main button
 * @property {boolean} [strong] the hint answers a tap, or is urgent
 * @property {boolean} [hurried] time is nearly up, so Submit is the main button on every step
 * @property {boolean} [is_unfinished] something is missing or left to give, so Submit does not invite a tap yet
 * @property {string} [verb] the key of the Submit button's text
 * @property {string} [status] shown beside the main button of a form that has nothing to count
 * @property {boolean} [reminds] the ballot lies idle and unsent, so the status and Submit stand out in every form
 */

/** @param {import('../shared/i18n.js').I18n} i18n */
export function createDock(i18n) {
  const left_text = el('strong', { class: 'num', 'data-left': '' }),
    pips = el('span', { class: 'pips', 'aria-hidden': 'true' }),
    fill = el('i'),
    meter = el('span', { class: 'meter', 'aria-hidden': 'true' }, fill),
    reminder = el('strong', { class: 'reminder' }),
    left_line = el('div', { class: 'left' }, reminder, left_text, pips, meter),
    hint_line = el('p', { class: 'hint' });
  const [act, back, abstain] = ['', 'back', 'abstain'].map((action) => buttonElement(action, 'button-quiet')),
    next = buttonElement('next', 'button-act'),
    send = buttonElement('send');
  const inner = el('div', { class: 'dock-inner' }, hint_line, left_line, back, next),
    links = el('div', { class: 'links' }, abstain);
  return {
    root: el('div', { class: 'dock' }, inner),
    inner,
    links,
    send,
    abstain,
    /**
     * @param {import('./kinds.js').Left|null|undefined} left @param {import('./kinds.js').Steps} steps
     * @param {import('./kinds.js').Hand['touch']} touch @param {DockState} state
     */
    update(
      left,
      steps,
      touch,
      { sent, hurried, is_unfinished, reminds, hint = '', strong = false, verb = 'send', status = '' },
    ) {
      const { all = 0, given = 0, text = reminds ? '' : status } = left ?? {},
        has_reminder = !!reminds && !!status,
        bar = left?.bar || all > PIPS,
        is_link = !!steps.next && !hurried;
      setShown(hint_line, !sent && !!hint);
      setClass(hint_line, 'hint-strong', strong);
      setText(hint_line, hint);
      setShown(left_line, !sent && (has_reminder || (!!text && !steps.back && !(hurried && steps.next))));
      setShown(reminder, has_reminder);
      setText(reminder, status);
      setShown(left_text, !!text);
      setText(left_text, text);
      setShown(pips, all > 0 && !bar && !has_reminder);
      keyed(
        pips,
        [...Array(bar ? 0 : all).keys()],
        String,
        () => el('i'),
        (pip, i) => setAttr(pip, 'data-filled', i < (left?.counts_down ? all - given : given)),
      );
      setShown(meter, !!bar && !has_reminder);
      setClass(meter, 'over', given > all);
      setVar(fill, '--v', Math.min(1, given / (all || 1)).toFixed(3));

      setShown(act, !sent && !!left?.act);
      setText(act, left?.act?.text ?? '');
      setAttr(act, 'data-action', left?.act?.name);
      act.onclick = () => left?.act && touch(left.act.change);
      // A hint may name it, and then it must be in view.
      if (act.parentNode !== (strong ? inner : links)) (strong ? back : links.firstElementChild)?.before(act);
      for (const [button, step] of /** @type {const} */ ([
        [back, steps.back],
        [next, steps.next],
      ])) {
        setShown(button, !!step && !(hurried && button === back));
        setText(button, step?.text ?? '');
        button.onclick = step?.go ?? null;
      }
      // While another step follows, submitting is a link that says what the rest will count as.
      if (send.parentNode !== (is_link ? links : inner)) {
        if (is_link) abstain.before(send);
        else next.after(send);
      }
      setAttr(send, 'class', `button button-${is_link ? 'quiet' : 'act'}`);
      setAttr(next, 'class', `button button-${is_link ? 'act' : 'quiet'}`);
      setClass(send, 'unfinished', !!is_unfinished && !hurried && !reminds && !is_link);
      setClass(send, 'awaited', !!reminds && !is_link);
      setShown(send, !sent && (!steps.next || !!steps.early));
      setText(send, (steps.next && steps.early) || steps.send || i18n.t(verb));
      setShown(links, !sent);
      setText(abstain, i18n.t('abstain'));
    },
  };
}
