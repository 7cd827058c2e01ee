// Turns online access on and off for a workshop, shows its state and tests it.

import { useState } from 'preact/hooks';
import { cleanPasted } from '../../shared/text_input.js';
import { QrCode } from '../../stage/components/qr_code.jsx';
import { Button, ExternalLink } from '../components/button.jsx';
import { useI18n } from '../components/context.js';
import { Dialog, showDialog } from '../components/dialog.jsx';
import { SelectField, TextField } from '../components/fields.jsx';
import { Chip, ErrorText, Note } from '../components/text.jsx';

/** @typedef {import('./admin_api.js').Online} Online */

const STATE_CLASS = { off: '', connecting: '', connected: 'chip-counted', down: 'chip-kept', unconfirmed: 'chip-kept' };
/** A phone may get through where this computer does not. */
const TESTABLE_CAUSES = ['', 'no-answer', 'wrong-answer', 'certificate'];

/** @param {StartPage} page @param {{code: string}} workshop */
export const openOnlineDialog = (page, { code }) =>
  void showDialog(page, () => page.state.online && <OnlineDialog page={page} code={code} online={page.state.online} />);

/** @param {{online: Online | null, code: string}} props */
export function OnlineChip({ online, code }) {
  const { t } = useI18n();
  if (!online?.workshops.includes(code)) return null;
  const text = t(`online_state_${online.new_address ? 'new_address' : online.state}`);
  return <Chip class={STATE_CLASS[online.state]} data-online={online.state} text={text} />;
}

/** @param {{page: StartPage, code: string, online: Online}} props */
function OnlineDialog({ page, code, online }) {
  const { t, api } = page,
    is_on = online.workshops.includes(code),
    others = online.workshops.filter(
      (other) => other !== code && page.state.workshops?.some((one) => one.code === other),
    );
  const [draft, setDraft] = useState({
    kind: online.command ? 'command' : 'ssh',
    url: online.url ?? '',
    ssh: online.ssh ?? '',
    remote_port: String(online.remote_port),
    command: online.command ?? '',
  });
  /** @param {'url' | 'ssh' | 'remote_port' | 'command'} name @param {string} [placeholder] @param {string} [hint] */
  const field = (name, placeholder, hint) => (
    <TextField
      {...{ name, placeholder, hint }}
      label={t(`online_field_${name}`)}
      dir="ltr"
      spellcheck={false}
      value={draft[name]}
      onChange={(value) => setDraft({ ...draft, [name]: value })}
    />
  );
  /** @param {import('./admin_api.js').OnlineSettings} changes */
  const apply = async (changes) => (page.change({ online: await api.changeOnline(changes) }), false);
  const [problem, setProblem] = useState('');
  /** @param {import('./admin_api.js').OnlineSettings} changes */
  async function answer(changes) {
    setProblem('');
    await apply(changes).catch(({ message }) => setProblem(message));
    const { ssh = '', command = '', remote_port } = changes;
    if (ssh || command)
      setDraft({ ...draft, kind: command ? 'command' : 'ssh', ssh, command, remote_port: String(remote_port) });
  }
  function turnOn() {
    const url = cleanPasted(draft.url).replace(/^(?!https?:|$)/i, 'https://');
    const program = {
      ssh: draft.kind === 'ssh' ? cleanPasted(draft.ssh) : '',
      remote_port: Number(draft.remote_port),
      command: draft.kind === 'command' ? cleanPasted(draft.command) : '',
    };
    return apply({ workshops: [...others, code], url, ...(online.can_choose_program && program) });
  }
  const action = is_on
    ? { act: 'online-off', label: t('online_turn_off'), run: () => apply({ workshops: others }) }
    : { act: 'online-on', label: t('online_turn_on'), tone: /** @type {const} */ ('act'), run: turnOn };
  return (
    <Dialog
      name="online"
      title={t('online_access')}
      submit="online-on"
      actions={[
        { act: 'cancel', label: t('shut') },
        { id: 'switch', ...action },
      ]}
    >
      {online.unconfirmed_program && !online.has_program && (
        <UnconfirmedProgram online={online} program={online.unconfirmed_program} onAnswer={answer} />
      )}
      <ErrorText>{problem}</ErrorText>
      {is_on ? (
        <OnlineState online={online} code={code} onAnswer={answer} />
      ) : (
        <>
          <p>{t('online_about')}</p>
          <p class="start-warning">{t('online_operator')}</p>
          {online.can_choose_program && (
            <>
              <SelectField
                label={t('online_program')}
                name="program"
                value={draft.kind}
                options={['ssh', 'command'].map((kind) => [kind, t(`online_program_${kind}`)])}
                onChange={(kind) => setDraft({ ...draft, kind })}
              />
              {draft.kind === 'ssh' ? (
                <div class="start-fields">
                  {field('ssh', 'sawt@vote.example.org')}
                  {field('remote_port')}
                </div>
              ) : (
                field('command', 'cloudflared tunnel --url http://127.0.0.1:{port}')
              )}
            </>
          )}
          {!online.can_choose_program && !online.has_program && <p class="soft small">{t('online_no_program')}</p>}
          {field('url', 'https://vote.example.org', t('online_url_about'))}
        </>
      )}
    </Dialog>
  );
}

/**
 * A program that the data folder names. The folder may have come from someone else.
 * @param {{online: Online, program: import('./admin_api.js').OnlineSettings, onAnswer: (changes: import('./admin_api.js').OnlineSettings) => unknown}} props
 */
function UnconfirmedProgram({ online, program, onAnswer }) {
  const { t } = useI18n(),
    forget = () => onAnswer({ ssh: '', command: '', ...(!online.url && { workshops: [] }) });
  return (
    <div class="stack" data-part="unconfirmed-program">
      <p class="start-warning">{t(online.can_choose_program ? 'online_program_confirm' : 'online_program_not_run')}</p>
      <Note class="start-path" lang="en" dir="ltr" text={program.ssh ? `ssh ${program.ssh}` : program.command} />
      {online.can_choose_program && (
        <div class="row">
          <Button act="forget-program" label={t('online_program_forget')} run={forget} />
          <Button act="confirm-program" label={t('online_program_allow')} run={() => onAnswer(program)} />
        </div>
      )}
    </div>
  );
}

/** @param {{act: string, url: string, run: () => unknown}} props */
function AddressChoice({ act, url, run }) {
  const { t } = useI18n();
  return (
    <p class="row">
      <bdi dir="ltr">{url}</bdi>
      <Button act={act} label={t('online_use_address')} run={run} />
    </p>
  );
}

/** @param {{online: Online, code: string, onAnswer: (changes: import('./admin_api.js').OnlineSettings) => unknown}} props */
function OnlineState({ online, code, onAnswer }) {
  const { t } = useI18n(),
    { address, cause, message, output, port, reached, state, test } = online;
  const lines = state === 'connected' ? [] : [...output.filter((line) => line !== message), message].filter(Boolean),
    can_test = state !== 'connecting' && TESTABLE_CAUSES.includes(cause);
  return (
    <>
      <p class="row" role="status">
        <OnlineChip online={online} code={code} />
        <bdi dir="ltr">{address}</bdi>
      </p>
      {cause && (
        <p data-cause={cause}>
          {t(
            state === 'down' && cause === 'no-answer' ? 'online_cause_cut' : `online_cause_${cause.replace('-', '_')}`,
          )}
        </p>
      )}
      {online.new_address && (
        <Button
          act="accept-address"
          label={t('online_accept')}
          tone="act"
          run={() => onAnswer({ accept_address: online.new_address })}
        />
      )}
      {online.choices?.map((url) => (
        <AddressChoice key={url} act="choose-address" url={url} run={() => onAnswer({ accept_address: url })} />
      ))}
      {online.unconfirmed_url && (
        <AddressChoice
          act="confirm-address"
          url={online.unconfirmed_url}
          run={() => onAnswer({ url: online.unconfirmed_url })}
        />
      )}
      {lines.length > 0 && (
        <figure class="online-output">
          <figcaption class="soft small">{t('online_output')}</figcaption>
          <pre lang="en" dir="ltr" data-part="tunnel-message">
            {lines.join('\n')}
          </pre>
        </figure>
      )}
      {!online.has_program && port && (
        <p>
          {t('online_own_tunnel')} <bdi dir="ltr">127.0.0.1:{port}</bdi>
        </p>
      )}
      {!online.url && state === 'connected' && <p class="start-warning">{t('online_address_changes')}</p>}
      {test && can_test && (
        <div class="online-test">
          <QrCode qr={test.qr} label={t('conn_qr')} />
          <div class="start-list stack">
            <p class="connection-result" role="status" data-connection={reached ? 'reached' : 'untested'}>
              {t(reached ? 'online_reached' : 'online_test')}
            </p>
            <ExternalLink act="test-online" label={t('online_test_here')} href={test.url} />
            {state === 'connected' && <p class="soft small">{t('online_link_where')}</p>}
          </div>
        </div>
      )}
    </>
  );
}
