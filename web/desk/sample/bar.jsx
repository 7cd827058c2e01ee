// The sample workshop's banner: simulated participants, the finished copy, and a new start.

import { Banner } from '../components/banner.jsx';
import { useDesk } from '../components/context.js';
import { confirmDialog } from '../components/dialog.jsx';
import { createAdminApi } from '../start/admin_api.js';
import { savedHome } from '../start/home.js';
import { openSample } from './open_sample.js';
import { addParticipantsButton } from './steps.js';

export function SampleBar() {
  const desk = useDesk(),
    { t, i18n, code, state, simulation, notices } = desk,
    home = savedHome(),
    api = home?.path === '/desk' ? createAdminApi(i18n, home.key) : null;
  /** @param {import('../start/admin_api.js').AdminApi} admin */
  function restart(admin) {
    async function run() {
      await admin.remove(code, code);
      await openSample(i18n, admin, 'story');
    }
    confirmDialog(desk, {
      name: 'restart-sample',
      title: t('sample_restart'),
      text: t('sample_restart_about'),
      tone: 'danger',
      run,
    });
  }
  return (
    <Banner
      data-part="sample"
      text={simulation.count > 0 ? t('simulated_count', { count: simulation.count }) : t('sample_console_about')}
      list={[
        simulation.count === 0 && addParticipantsButton(desk),
        api && {
          act: 'sample-finished',
          label: t('sample_finished'),
          tone: 'quiet',
          run: () => openSample(i18n, api, 'finished').catch(({ message }) => notices.refuse(message)),
        },
        api &&
          state.room.voters > 0 && {
            act: 'sample-restart',
            label: t('sample_restart'),
            tone: 'quiet',
            run: () => restart(api),
          },
      ]}
    />
  );
}
