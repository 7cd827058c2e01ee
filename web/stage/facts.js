// The words beside the picture: the base of the percentages, and for a closed round the facts that make the result final:
// abstentions, quorum, check code.

import { el, keyed, setAttr, setShown, setText } from '../shared/dom.js';
import { isCards } from '../shared/stacks.js';
import { compare, rational } from '../shared/numbers.js';

/** @typedef {import('./stage.js').Wall} Wall */
/** @typedef {import('./scene.js').Scene} Scene */
/** @typedef {import('../shared/wire.js').Item} Item */
/** @typedef {import('../shared/wire.js').Result} Result */
/** @typedef {{key: string, label: string, value: string, code?: boolean, alarm?: boolean}} Fact */

/**
 * A result's `quorum_met` is also true where no quorum was set. A vote that missed its quorum says so in its verdict.
 * @param {Item | null} item @param {Result} result @returns {boolean | undefined} whether it was reached, if that is to be announced
 */
export function quorumOf(item, { turnout, decision }) {
  if (!item?.params?.quorum || decision?.is === 'no-quorum') return undefined;
  return /** @type {{quorum_met?: boolean}} */ (turnout).quorum_met;
}

/** @param {Wall} wall */
export function createFacts({ i18n }) {
  const root = el('dl', { class: 'facts' });

  /** @param {Scene} scene @param {Result} result @returns {Fact[]} */
  function factsOf(scene, result) {
    const { turnout, decision } = result,
      quorum = quorumOf(scene.item, result);
    /** @type {(Fact|null)[]} */
    const facts = [
      quorum === undefined
        ? null
        : { key: 'quorum', label: '', value: i18n.t(quorum ? 'quorum_met' : 'quorum_missed'), alarm: !quorum },
      decision?.is === 'withheld'
        ? null
        : {
            key: 'abstained',
            label: i18n.t(isCards(scene.item) ? 'fact_nothing' : 'fact_abstained'),
            value: i18n.number(turnout.empty),
          },
      turnout.invalid > 0
        ? { key: 'invalid', label: i18n.t('fact_invalid'), value: i18n.number(turnout.invalid) }
        : null,
      scene.check === null ? null : { key: 'check', label: i18n.t('check'), value: scene.check, code: true },
    ];
    return facts.filter((fact) => fact !== null);
  }

  return {
    root,
    /** @param {Scene} scene */
    update(scene) {
      const result = scene.tally?.result;
      setShown(root, scene.view === 'closed' && result !== undefined);
      if (scene.view !== 'closed' || result === undefined) return;
      keyed(
        root,
        factsOf(scene, result),
        ({ key }) => key,
        ({ key, code }) =>
          el(
            'div',
            { class: 'fact', 'data-fact': key },
            el('dt'),
            el('dd', null, el('bdi', { class: code ? 'code' : 'num', dir: code ? 'ltr' : null })),
          ),
        (node, { label, value, alarm }) => {
          const [term, told] = node.children;
          setText(term, label);
          setText(told.children[0], value);
          setAttr(node, 'data-alarm', !!alarm);
        },
      );
    },
  };
}

/** Names what the percentages are percentages of, or what was counted. @param {import('../shared/i18n.js').I18n} i18n @param {Item} item @param {Result} result */
export function baseText(i18n, item, { base, turnout }) {
  if (turnout.counted === 0) return i18n.t('no_result');
  if (!item.form?.shares) return i18n.t('from_ballots', { n: turnout.counted });
  const { n, d } = rational(base.value);
  // Weighted counting has sums of weights below the bars, not heads; one that is a fraction takes the plural form of "other".
  const key =
    item.form.unit === 'points' ? 'of_dots' : compare(base.value, turnout.counted) === 0 ? 'of_ballots' : 'base_weight';
  return i18n.t(key, { n: d === 1n ? Number(n) : i18n.number(base.value) });
}
