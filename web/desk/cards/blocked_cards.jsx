// Warns that reissued cards cannot vote in the open round, and offers to repeat a decision before it has an outcome.

import { hasAnonymousBallots } from '../../shared/secrecy.js';
import { Button } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { confirmDialog } from '../components/dialog.jsx';
import { stockReason } from '../present/annul_round.js';
import { repeatCommand } from '../present/vote_again.js';
import { askOrThrow } from '../state/ask.js';
import { hasUncountedSecrets } from '../state/ui.js';

/** Trying again after a failure continues, and never annuls a later round. @param {Desk} desk @param {Item} vote */
async function repeatRound(desk, vote) {
  if (desk.state.items[vote.id].round === vote.round)
    await askOrThrow(desk, repeatCommand(vote, stockReason(desk, 'repeated_for_card')));
  await desk.commands.open(desk.state.items[vote.id]);
}

/** @param {{vote: Item, text: string}} props */
export function BlockedCards({ vote, text }) {
  const desk = useDesk(),
    { t } = desk,
    title = t('update_repeat');
  const confirm = () =>
    confirmDialog(desk, {
      name: 'repeat-round',
      title,
      text: [
        t('cards_blocked_repeat'),
        hasAnonymousBallots(vote) && t('cards_blocked_compare'),
        hasUncountedSecrets(desk.state, vote, vote.round) && t('secret_never_counted'),
      ]
        .filter(Boolean)
        .join(' '),
      tone: 'danger',
      run: () => repeatRound(desk, vote),
    });
  return (
    <div class="stack gap-1 small" data-part="blocked-cards">
      <p class="late">{text}</p>
      <p class="soft">{t('cards_blocked_counted')}</p>
      {vote.decides && <Button act="repeat-round" label={`${title}…`} run={confirm} />}
    </div>
  );
}
