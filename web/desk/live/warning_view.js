// The warning under the next-step button: what will happen, and the alternatives, one click each.

import { el, setAttr, setShown, setText } from '../../shared/dom.js';
import { tallyOf } from '../../shared/store.js';
import { askAgain } from './ask_again.js';
import { setButtons } from '../widgets/button.js';
import { isSecrecyLocked } from '../editor/draft.js';
import { withSafeIds } from '../editor/ids.js';
import { definitionOf } from '../editor/item_definition.js';
import { fittedParams } from '../ideas/carry.js';
import { rareWeights } from '../state/rare_weights.js';
import { leftOpen } from './still_open.js';
import { currentItem, hasBallots, isArmed } from '../state/ui.js';
import { warningFor } from '../state/warnings.js';
import { withdrawnOptions } from '../state/withdrawn.js';

/** @typedef {import('../widgets/button.js').Button} Button */
/** @typedef {import('../state/warnings.js').Warning} Warning */

/** @param {import('../state/context.js').Desk} desk @returns {import('../state/context.js').Part} */
export function createWarningView(desk) {
  const { i18n } = desk;
  const text = el('p', { role: 'status' }),
    row = el('div', { class: 'row' });
  const root = el('section', { class: 'warning', hidden: true }, text, row);
  /** @param {Warning} warning */
  const keyOf = ({ kind, item }) => `${kind}/${item.id}/${item.round}`;
  /** @type {Set<string>} */
  const dismissed = new Set();
  let busy = false;

  /** A vote that was left open can lose its responses too, so it comes before the current item. */
  function find() {
    const { state, ui } = desk,
      current = currentItem(state, ui);
    const about = (/** @type {Warning['item']} */ item) => warningFor(state, item, isArmed(ui, item, desk.clock()));
    const elsewhere = leftOpen(state).filter(({ secrecy }) => secrecy === 'secret');
    return [...elsewhere, ...(current ? [current] : [])].map(about).find((each) => each && !dismissed.has(keyOf(each)));
  }

  /** Ignores further clicks until the action is done. @param {string} act @param {string} label @param {() => unknown} action @returns {Button} */
  const button = (act, label, action) => ({
    act,
    label: i18n.t(label),
    off: busy,
    async run() {
      busy = true;
      try {
        await action();
      } finally {
        busy = false;
        desk.change({});
      }
    },
  });

  /** @param {Warning} warning @returns {Button[]} */
  function alternatives(warning) {
    const { kind, item } = warning;
    const replace = (/** @type {Partial<Warning['item']>} */ changes) => () =>
      desk.perform({ do: 'replace', item: item.id, what: withSafeIds(definitionOf(item, changes), item) });
    const again = (/** @type {string} */ label) => button('ask-again', label, () => askAgain(desk, item));
    if (kind === 'withdrawn') {
      const gone = withdrawnOptions(desk.state, item),
        options = (item.options ?? []).filter((option) => !gone.includes(option)),
        carries = item.carries ?? (options.length === 0 ? gone[0].from?.[0].item : undefined);
      const changes = { options, carries, params: fittedParams(item, options.length) };
      return [button('remove-withdrawn', 'remove_withdrawn', replace(changes))];
    }
    if (kind === 'withheld') return [again('ask_again')];
    if (kind === 'secret_open')
      return [
        isSecrecyLocked(item)
          ? again('ask_again')
          : button('make-anonymous', 'make_anonymous', replace({ secrecy: 'pseudonymous' })),
      ];
    // "Keep it open" and "Close anyway" are the buttons above.
    if (kind === 'secret_close') return [again('close_ask_again')];
    if (kind === 'secret_timer')
      return [
        button('keep-open', 'keep_open_no_timer', () => desk.perform({ do: 'countdown', item: item.id, seconds: 0 })),
        again('close_ask_again'),
      ];
    const editable = item.status === 'waiting' && !hasBallots(desk.state, item),
      equal = { ...item.params, group_weights: {}, group_mode: undefined };
    const hide = editable
      ? replace({ results: 'hidden', batch: undefined })
      : () => desk.perform({ do: 'hide', item: item.id });
    return [
      button('hide-live', 'display_hidden', hide),
      ...(kind === 'live_weight' && editable
        ? [button('equal-weights', 'equal_weights', replace({ params: equal }))]
        : []),
      button('keep-live', 'keep_live', () => dismissed.add(keyOf(warning))),
    ];
  }

  /** @param {Warning} warning */
  function message({ kind, item }) {
    const { state, ui } = desk;
    const said = i18n.t(`warning_${kind}`, {
      needed: state.workshop?.group_limit ?? 1,
      joined: state.room.voters,
      received: tallyOf(state, item.id)?.ballots ?? 0,
      options: withdrawnOptions(state, item)
        .map((option) => i18n.number((item.options ?? []).indexOf(option) + 1))
        .join(' · '),
      groups: rareWeights(state, item)
        .map(({ name }) => i18n.pick(name).text)
        .join(' · '),
    });
    return item === currentItem(state, ui) ? said : `${i18n.pick(item.title).text} — ${said}`;
  }

  return {
    root,
    update() {
      const warning = find();
      setShown(root, !!warning);
      setAttr(root, 'data-warning', warning?.kind ?? null);
      setText(text, warning ? message(warning) : '');
      setButtons(row, warning ? alternatives(warning) : []);
    },
  };
}
