// What lies over a view: the black screen, the large QR code, warnings, and the sentence shown before there is a connection.

import { useProjector } from '../context.js';
import { JoinDetails } from './join_details.jsx';

const LOST_MS = 3000; // shorter interruptions are not mentioned

/** Catalogue keys, by the reason for which a connection has ended for good. @type {Record<string, string>} */
const ENDS = {
  'wrong-key': 'wrong_key',
  'key-changed': 'wrong_key',
  'no-key': 'no_key',
  'no-code': 'no_code',
  'unknown-workshop': 'unknown_workshop',
  'workshop-stopped': 'workshop_stopped',
};

/** @param {{name: string, text: string | false}} props */
const Mark = ({ name, text }) => (
  <p class="mark-line" data-mark={name} hidden={!text}>
    {text}
  </p>
);

/**
 * @param {{
 *   scene: import('../scene.js').Scene | null,
 *   state: import('../../shared/store.js').State,
 *   link: import('../../shared/socket.js').State,
 *   hint: string,
 * }} props `hint`: why a key did nothing
 */
export function Overlays({ scene, state, link, hint }) {
  const { i18n, is_watcher } = useProjector();
  const why = ENDS[link.reason ?? ''] ?? 'stopped',
    end = link.phase === 'ended' && i18n.t(is_watcher && why !== 'stopped' ? 'watch_ended' : why),
    is_lost = scene !== null && link.phase !== 'open' && (end !== false || link.lost_ms >= LOST_MS);
  return (
    <>
      {scene === null && <h1 class="sentence">{end || i18n.t('reaching')}</h1>}
      <div class="cover" hidden={scene?.view !== 'black'} />
      {scene?.qr && <JoinDetails state={state} class="qr-card" />}
      <div class="marks">
        <Mark name="link" text={is_lost && (end || i18n.t('link_lost'))} />
        <Mark name="saving" text={scene !== null && !is_lost && !state.room.saving && i18n.t('saving_stopped')} />
        <Mark name="hint" text={hint} />
      </div>
    </>
  );
}
