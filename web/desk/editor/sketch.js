// How the vote will stand on a phone, as a sketch beside the form: the question, its rule, the options with their numbers, and the
// kind of control each will have. Nothing in it can be pressed but what settles a line
// that was left out. What was taken away from a line stands beside it, struck out.

import { el, keyed, setAttr, setShown, setText } from '../../shared/dom.js';
import { westernDigits } from '../../shared/numbers.js';
import { amount, ruleParts } from '../../shared/rules.js';
import { hasCosts, hasOptions } from './catalogue.js';
import { isKept } from './draft.js';

/** @typedef {import('../../shared/i18n.js').I18n} I18n */
/** @typedef {import('./draft.js').Draft} Draft */
/** @typedef {import('./draft.js').Line} Line */

/** @param {I18n} i18n @param {(text: string, keep: boolean) => void} onKeep a line that was left out */
export function createSketch(i18n, onKeep) {
  const title = el('h4', { class: 'sketch-title', dir: 'auto' }),
    rule = el('p', { class: 'small soft' }),
    lines = el('ol', { class: 'lines' });
  const none = el('p', { class: 'soft sketch-none' }, i18n.t('list_empty')),
    boxes = el('div', { class: 'sketch-words', 'aria-hidden': 'true' });
  const count = el('span', { role: 'status' });
  const root = el(
    'section',
    { class: 'field field-lines' },
    el('h3', { class: 'side-title' }, i18n.t('on_phones'), ' · ', count),
    el('div', { class: 'sketch' }, title, rule, none, lines, boxes),
  );

  /** @param {Draft} draft @param {import('./catalogue.js').Kind} kind @param {string} question @param {Line[]} all @param {Record<string, any>} params */
  function update(draft, kind, question, all, params) {
    const with_options = hasOptions(kind);
    const wanted = with_options ? all.filter((line) => isKept(draft, line)).length : 0;
    setText(title, question);
    setShown(title, question !== '');
    setText(rule, ruleParts(i18n, { method: kind.method, form: kind, params }).join(' · '));
    setText(count, with_options ? i18n.t('options', { n: wanted }) : i18n.t('own_words'));
    setShown(none, with_options && all.length === 0);
    setShown(lines, with_options);
    let place = 0;
    keyed(
      lines,
      with_options ? all.map((line, index) => ({ ...line, index })) : [],
      (line) => String(line.index),
      createLine,
      (node, line) => {
        const [mark, words, why, keep, hint] = node.children,
          kept = isKept(draft, line);
        place += kept ? 1 : 0;
        setText(mark, kept ? i18n.number(place) : '–');
        for (const [index, part] of [line.before, line.text, takenAfter(line)].entries())
          setText(words.children[index], part);
        setAttr(node, 'data-left', line.left !== '');
        setAttr(node, 'data-kept', kept);
        setText(why, line.left === '' ? '' : i18n.t(`left_${line.left}`, { n: (line.sameAs ?? 0) + 1 }));
        setShown(keep, line.left !== '');
        setAttr(keep, 'data-act', kept ? 'drop-line' : 'keep-line');
        setText(keep, i18n.t(kept ? 'drop_line' : 'keep_line'));
        /** @type {HTMLButtonElement} */ (keep).onclick = () => onKeep(line.text, !kept);
        setShown(hint, kept);
        drawHint(hint, kind, params, line, place);
      },
    );
    const categories = params.categories ?? [];
    const fields = with_options ? 0 : categories.length || Math.min(params.max_words ?? 3, 3);
    keyed(
      boxes,
      Array.from({ length: fields }, (_, index) => index),
      String,
      () => el('span', { class: 'sketch-box' }),
      (node, index) => setText(node, i18n.pick(categories[index]?.name).text),
    );
    setShown(boxes, fields > 0);
  }

  function createLine() {
    return el(
      'li',
      { class: 'line' },
      el('span', { class: 'bar-number num' }),
      el('bdi', { dir: 'auto' }, el('s', { class: 'taken' }), el('span'), el('s', { class: 'taken' })),
      el('span', { class: 'small line-left' }),
      el('button', { type: 'button', class: 'line-keep' }),
      el('span', { class: 'hint', 'aria-hidden': 'true' }),
    );
  }

  /** An amount that is not clear stands as it was written, with a question mark. @param {Line} line */
  function costWords({ cost, amount: written }) {
    if (cost) return amount(i18n, cost);
    return written ? i18n.t('unclear_cost', { amount: written.replace(/\t/gu, ' ') }) : i18n.t('no_cost');
  }

  /** @param {Element} hint @param {import('./catalogue.js').Kind} kind @param {Record<string, any>} params @param {Line} line @param {number} place */
  function drawHint(hint, kind, params, line, place) {
    const { ballot = '' } = kind,
      cost = hasCosts(kind) ? costWords(line) : '';
    const { min, max, grades, axes } = params;
    const say = JSON.stringify([ballot, min, max, grades, axes, cost, ballot === 'ranking' && place, i18n.lang]);
    if (hint.getAttribute('data-says') === say) return;
    setAttr(hint, 'data-says', say);
    setAttr(hint, 'data-below', ['scores', 'matrix'].includes(ballot));
    hint.replaceChildren(...hintOf(ballot, params, cost, place));
  }

  /** @param {string} ballot @param {Record<string, any>} params @param {string} cost @param {number} place @returns {(Node | string)[]} */
  function hintOf(ballot, params, cost, place) {
    const shape = (/** @type {string} */ name, /** @type {string} */ text = '') =>
      el('span', { class: `hint-${name}` }, text);
    switch (ballot) {
      case 'choice':
        return [shape('ring')];
      case 'dots':
      case 'points':
        return [shape('step', '−'), shape('number', i18n.number(0)), shape('step', '+')];
      case 'scores':
        return params.grades
          ? [...params.grades].reverse().map((grade) => shape('grade', i18n.pick(grade).text))
          : scaleOf(params.min ?? 0, params.max ?? 0);
      case 'matrix':
        return (params.axes ?? []).map((/** @type {import('../../shared/wire.js').Axis} */ axis) =>
          el('span', { class: 'hint-axis' }, shape('axis-name', i18n.pick(axis.name ?? axis.id).text), shape('slide')),
        );
      case 'ranking':
        return [shape('place', place <= 3 ? i18n.number(place) : '')];
      case 'pairs':
        return [shape('versus', place === 1 ? i18n.t('versus') : '')];
      default:
        return [...(cost ? [shape('cost', cost)] : []), shape('box')];
    }
  }

  /** @param {number} min @param {number} max */
  function scaleOf(min, max) {
    const steps = max - min + 1;
    if (!(steps > 0 && steps <= 11))
      return [
        el(
          'span',
          { class: 'hint-axis' },
          el('span', null, i18n.number(min || 0)),
          el('span', { class: 'hint-slide' }),
          el('span', null, i18n.number(max || 0)),
        ),
      ];
    return Array.from({ length: steps }, (_, index) =>
      el('span', { class: 'hint-grade num' }, i18n.number(min + index)),
    );
  }

  return { root, update };
}

/** The amount as it was written, where its digits alone do not tell how it was read. @param {Line} line */
function takenAfter({ after, cost, amount: written = '' }) {
  return cost && westernDigits(written).replace(/\D/gu, '') !== cost ? written : after;
}
