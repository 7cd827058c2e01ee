// The console's root component.

import { Button } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { LanguageSelect, Status } from '../components/text.jsx';
import { Plan } from '../plan/plan.jsx';
import { Prepare } from '../prepare/prepare.jsx';
import { Present } from '../present/present.jsx';
import { Results } from '../results/results.jsx';
import { savedHome } from '../start/home.js';
import { Banners } from './banners.jsx';
import { Header } from './header.jsx';
import { Notices } from './notices.jsx';

const VIEWS = { prepare: Prepare, present: Present, results: Results, plan: Plan };

/** @param {{view: 'connecting' | 'cockpit' | 'ended'}} props */
export function Console({ view }) {
  const { t, i18n, ui } = useDesk(),
    { lost_ms } = ui.link,
    Mode = VIEWS[ui.mode];
  if (view === 'ended') return <Disconnected />;
  if (view === 'connecting')
    return <Status class="waiting soft" text={lost_ms > 400 && t(lost_ms > 3000 ? 'reconnecting' : 'connecting')} />;
  return (
    <div class="desk">
      <Header />
      <Banners />
      <Mode key={i18n.lang + i18n.digits} />
      <Notices />
    </div>
  );
}

/** The server has ended the connection for good. */
function Disconnected() {
  const { t, ui } = useDesk(),
    { reason = '', text } = ui.link,
    home = savedHome();
  const known = ['wrong-key', 'unknown-workshop'].includes(reason) && reason.replace('-', '_');
  return (
    <main class="ended" data-reason={reason}>
      <h1>{t(known ? `ended_${known}` : 'ended')}</h1>
      <p class="soft" dir="auto">
        {known ? t(`ended_${known}_text`) : text}
      </p>
      <div class="row">
        <Button act="again" label={t('try_again')} tone="act" run={() => location.reload()} />
        {home && (
          <a class="button" href={home.path} data-act="all-workshops">
            {t('all_workshops')}
          </a>
        )}
        <LanguageSelect />
      </div>
    </main>
  );
}
