// Warns of what the next step would do, and offers the alternatives, one click each.

import { useState } from 'preact/hooks';
import { tallyOf } from '../../shared/store.js';
import { Banner } from '../components/banner.jsx';
import { useDesk } from '../components/context.js';
import { isSecrecyLocked } from '../editor/draft.js';
import { withSafeIds } from '../editor/ids.js';
import { definitionOf } from '../editor/item_definition.js';
import { attendanceOf } from '../state/turnout.js';
import { currentItem, isArmed, leftOpen } from '../state/ui.js';
import { warningFor } from '../state/warnings.js';
import { askAgain } from './ask_again.js';

/** @typedef {import('../state/warnings.js').Warning} Found */
/** @typedef {[act: string, label: string, run: () => unknown]} Alternative */

export function Warning() {
  const desk = useDesk(),
    { t, i18n, state, ui } = desk,
    current = currentItem(state, ui);
  const [busy, setBusy] = useState(false);
  // A secret vote that was left open can lose its responses too, so it comes first.
  const warning = [...leftOpen(state).filter(({ secrecy }) => secrecy === 'secret'), ...(current ? [current] : [])]
    .map((item) => warningFor(state, item, isArmed(ui, item, desk.clock())))
    .find(Boolean);
  const missing = current && (
    <>
      {desk.images.isMissing(current) && (
        <Banner data-part="image-missing" text={t(current.deck ? 'image_missing_deck' : 'image_missing_item')} />
      )}
      {desk.editor.stuck(current.id) && (
        <Banner
          data-part="unsaved-draft"
          text={t('warning_unsaved_draft')}
          list={[{ act: 'finish-draft', label: t('finish_draft'), run: () => desk.dialogs.edit(current) }]}
        />
      )}
    </>
  );
  if (!warning) return missing;
  const { kind, item } = warning;
  const text = t(`warning_${kind}`, {
    needed: state.workshop?.group_limit ?? 1,
    joined: state.room.voters,
    phones: attendanceOf(state, item).exposed_phones ?? 0,
    received: tallyOf(state, item.id)?.ballots ?? 0,
  });
  /** @param {() => unknown} action */
  async function perform(action) {
    setBusy(true);
    await Promise.resolve(action()).finally(() => setBusy(false));
  }
  const offered = alternatives(desk, warning),
    list = offered.map(([act, key, action]) => ({ act, label: t(key), off: busy, run: () => perform(action) }));
  return (
    <>
      {missing}
      <Banner
        data-warning={kind}
        text={item === current ? text : `${i18n.pick(item.title).text} — ${text}`}
        list={list}
      />
    </>
  );
}

/** @param {Desk} desk @param {Found} warning @returns {Alternative[]} */
function alternatives(desk, { kind, item }) {
  const replace = (/** @type {Partial<Found['item']>} */ changes) => () =>
    desk.perform({ do: 'replace', item: item.id, what: withSafeIds(definitionOf(item, changes), item) });
  /** @param {string} label @returns {Alternative} */
  const again = (label) => ['ask-again', label, () => askAgain(desk, item)];
  if (kind === 'withheld' || (kind === 'secret_open' && isSecrecyLocked(item))) return [again('ask_again')];
  if (kind === 'secret_open') return [['make-anonymous', 'make_anonymous', replace({ secrecy: 'pseudonymous' })]];
  // "Keep it open" and "Close anyway" are among the usual controls.
  if (kind === 'secret_papers') return [];
  if (kind === 'secret_close') return [again('close_ask_again')];
  return [
    ['keep-open', 'keep_open_no_timer', () => desk.perform({ do: 'countdown', item: item.id, seconds: 0 })],
    again('close_ask_again'),
  ];
}
