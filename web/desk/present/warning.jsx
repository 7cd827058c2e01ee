// Warns of what the next step would do, and offers the alternatives, one click each.

import { useState } from 'preact/hooks';
import { Banner } from '../components/banner.jsx';
import { useDesk } from '../components/context.js';
import { attendanceOf } from '../state/turnout.js';
import { currentItem, leftOpen } from '../state/ui.js';
import { warningFor } from '../state/warnings.js';
import { reopen } from './actions.js';
import { askAgain } from './ask_again.js';

/** @typedef {import('../state/warnings.js').Warning} Found */
/** @typedef {[act: string, label: string, run: () => unknown]} Alternative */

export function Warning() {
  const desk = useDesk(),
    { t, i18n, state, ui } = desk,
    current = currentItem(state, ui);
  const [busy, setBusy] = useState(false);
  // A secret vote that was left open can expose its responses too, so it comes first.
  const warning = [...leftOpen(state).filter(({ secrecy }) => secrecy === 'secret'), ...(current ? [current] : [])]
    .map((item) => warningFor(state, item))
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
    phones: attendanceOf(state, item).exposed_phones ?? 0,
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
  // "Keep it open" and "Close anyway" are among the usual controls.
  if (kind === 'secret_papers') return [];
  /** @type {Alternative} */
  const again = ['ask-again', 'ask_again', () => askAgain(desk, item)];
  return kind === 'reopenable' ? [['reopen-withheld', 'open_again', () => reopen(desk, item)], again] : [again];
}
