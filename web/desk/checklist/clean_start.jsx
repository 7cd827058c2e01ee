// Clears the participants and ballots of a test.

import { itemsInOrder } from '../../shared/store.js';
import { Dialog, showDialog } from '../components/dialog.jsx';

/** @param {import('../state/context.js').Desk} desk */
export function openCleanStart(desk) {
  const { i18n } = desk;
  async function run() {
    await desk.editor.flush();
    const closes = itemsInOrder(desk.state).flatMap(({ id, status }) =>
      status === 'open' ? { do: 'close', item: id } : [],
    );
    for (const command of [...closes, { do: 'reset' }]) {
      const answer = await desk.ask(command);
      if (!answer.done) throw new Error(answer.text ?? i18n.t('no_answer'));
    }
    desk.change({ selected: null, round: null, carry: null });
  }
  showDialog(desk, () => {
    const rounds = itemsInOrder(desk.state).flatMap((item) => item.rounds ?? []);
    const ballots = rounds.reduce((sum, round) => sum + round.ballots, 0);
    return (
      <Dialog
        name="clean-start"
        title={i18n.t('clean_start')}
        actions={[
          { act: 'cancel', label: i18n.t('cancel') },
          { act: 'clean-start-sure', label: i18n.t('clean_start_sure'), tone: 'danger', run },
        ]}
      >
        <p class="start-warning">{i18n.t('clean_start_clears', { participants: desk.state.room.voters, ballots })}</p>
        <p>{i18n.t('clean_start_keeps')}</p>
      </Dialog>
    );
  });
}
