// Says when the current item, or one that was made from it, no longer fits the result that it came from.

import { isAnnounced } from '../../shared/announced.js';
import { Banner } from '../components/banner.jsx';
import { useDesk } from '../components/context.js';
import { isToCarry } from '../ideas/carry.js';
import { changeSentences } from '../ideas/change_text.js';
import { updateMethod } from '../ideas/item_update.js';
import { removeOptionsCommand } from '../ideas/remove_options.js';
import { hasItsTie } from '../ideas/runoff.js';
import { awaitsSource, changesOf, dependantsOf, pendingSource, sourceOf } from '../ideas/source_changes.js';
import { isWaitingForOptions } from '../state/steps.js';
import { currentItem, hasBallots, isCarrying, isEditable } from '../state/ui.js';
import { withdrawnOptions } from '../state/withdrawn.js';

export function SourceWarning() {
  const { t, i18n, state, ui, perform, dialogs } = useDesk(),
    item = currentItem(state, ui);
  if (item?.kind !== 'vote' || isCarrying(state, ui)) return null;
  const source = sourceOf(state, item),
    title = i18n.pick(source?.title).text;
  if (item.status === 'waiting' && item.runoff_of && !hasItsTie(state, item)) {
    const remove = {
      act: 'remove-runoff',
      label: t('act_remove'),
      run: () => perform({ do: 'remove', item: item.id }),
    };
    return (
      <Banner data-warning="no_tie" text={t('warning_no_tie', { title })} list={[!hasBallots(state, item) && remove]} />
    );
  }
  if (item.status !== 'closed' && awaitsSource(state, item))
    return <Banner data-warning="source_open" text={t('warning_source_open', { title })} />;
  const gets_nothing = !source || !(pendingSource(state, item) || isToCarry(state, source)),
    empty = [item, ...dependantsOf(state, item)].find(
      (one) =>
        isWaitingForOptions(one) &&
        (one === item ? gets_nothing : isAnnounced(item) && !pendingSource(state, one) && !isToCarry(state, item)),
    );
  if (empty) {
    const edit = { act: 'enter-options', label: t('enter_options'), run: () => dialogs.edit(empty) };
    return (
      <Banner
        data-warning="no_options"
        text={t('warning_no_options', { title: i18n.pick(empty.title).text })}
        list={[edit]}
      />
    );
  }
  const outdated = [item, ...dependantsOf(state, item)].find((one) => changesOf(state, one));
  return outdated && <Outdated item={outdated} />;
}

/** @param {{item: Item}} props */
function Outdated({ item }) {
  const { t, i18n, state, ui, commands, perform } = useDesk(),
    changes = changesOf(state, item);
  if (!changes) return null;
  const { source } = changes,
    gone =
      isEditable(state, item) && updateMethod(state, item) === 'replace'
        ? withdrawnOptions(state, item).filter((one) => !changes.reworded.includes(one))
        : [],
    titles = { title: i18n.pick(item.title).text, source: i18n.pick(source.title).text };
  // The names would give away a result that is hidden on this screen.
  const text = [t('warning_outdated', titles), ...(ui.hidden ? [] : changeSentences(i18n, item, changes))].join(' ');
  const removeWithdrawn = () =>
    perform(
      removeOptionsCommand(
        state,
        item,
        gone.map(({ id }) => id),
      ),
    );
  return (
    <Banner
      data-warning={gone.length > 0 ? 'withdrawn' : 'outdated'}
      text={text}
      list={[
        { act: 'review-item', label: t('act_review'), run: () => commands.review(item) },
        gone.length > 0 &&
          !changes.is_repeated && { act: 'remove-withdrawn', label: t('remove_withdrawn'), run: removeWithdrawn },
        { act: 'keep-item', label: t('update_keep'), run: () => commands.keepAsItIs(item) },
      ]}
    />
  );
}
