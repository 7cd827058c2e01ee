// The console's "Voting cards" dialog: turning cards on, making and printing them, the participant list, and check-in.
// An on-demand bundle.

import { words } from '#words/cards';
import { useEffect, useState } from 'preact/hooks';
import { whilePending } from '../../shared/pending.js';
import { saveFile } from '../../shared/save_file.js';
import { openCleanStart } from '../checklist/clean_start.jsx';
import { isTested } from '../checklist/findings.js';
import { Button, ButtonRow, Buttons } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Dialog, showDialog } from '../components/dialog.jsx';
import { SelectField, TextField } from '../components/fields.jsx';
import { wholeNumber } from '../components/format.js';
import { removePrintout } from '../components/printout.jsx';
import { ErrorText } from '../components/text.jsx';
import { confirmStep } from './card_dialog.jsx';
import { createCardList } from './card_list.js';
import { CheckIn } from './check_in.jsx';
import { openPrintDialog } from './print_dialog.jsx';
import { printAttendance } from './printing.jsx';
import { isSurveyRunning, reissueClaimed } from './reissue.js';

/** @typedef {(name: string, work: () => unknown) => ButtonProps} Task a button whose failure is shown */

const WATCH_MS = 500;
/** The list is not in the log, so another console's changes to it are found by asking. */
const RELOAD_MS = 15000;

/** @param {Desk} desk @param {string} key the facilitator's */
export function openCards(desk, key) {
  desk.i18n.add(words);
  /** @type {CardList} */
  const list = createCardList(desk, key, () => desk.change({}));
  showDialog(desk, () => <CardsDialog list={list} />);
}

/** Loads the list when cards are made or claimed, and every so often. @param {Desk} desk @param {CardList} list @param {(error: Error) => void} onError @returns {() => void} stops */
function watchCards(desk, list, onError) {
  let loaded = { version: '', at: 0 },
    is_loading = false;
  async function check() {
    const { workshop, room } = desk.state,
      version = JSON.stringify([workshop?.admission, room.cards, room.voters]);
    if (is_loading || (version === loaded.version && Date.now() < loaded.at + RELOAD_MS)) return;
    loaded = { version, at: Date.now() };
    is_loading = true;
    await list.load().catch(onError);
    is_loading = false;
  }
  const timer = setInterval(check, WATCH_MS);
  void check();
  return () => clearInterval(timer);
}

/** @param {Desk} desk @param {'open' | 'cards'} admission @returns {Act} */
function admissionCommand({ state, t }, admission) {
  const { digits, group_limit, group_required, meeting } = state.workshop ?? {};
  if (admission === 'open' && meeting?.quorum && !meeting.members)
    throw new Error(`${t('meeting_rules')}: ${t('meeting_members_wrong')}`);
  return { do: 'agenda', what: { settings: { digits, group_limit, group_required, admission } } };
}

/** @param {{list: CardList}} props */
function CardsDialog({ list }) {
  const desk = useDesk(),
    { t } = desk;
  const [error, setError] = useState(/** @type {Error & {reason?: string} | null} */ (null));
  const [running, setRunning] = useState('');
  useEffect(() => watchCards(desk, list, setError), [desk, list]);
  useEffect(() => removePrintout, []);

  /** @type {Task} */
  const task = (name, work) => ({
    act: name.replace(/_/g, '-'),
    label: t(`cards_${name}`),
    busy: running === name,
    async run() {
      if (running) return;
      setRunning(name);
      setError(null);
      await Promise.resolve().then(work).catch(setError);
      setRunning('');
    },
  });
  const has_cards = desk.state.workshop?.admission === 'cards',
    has_any = list.cards.length > 0 || !!desk.state.room.cards?.issued;
  return (
    <Dialog name="cards" title={t('cards_title')} footer={error && <ErrorText>{error.message}</ErrorText>}>
      {has_cards ? (
        <div class={has_any ? 'cards-layout fills-dialog' : undefined}>
          <div class="field-stack cards-tools card">
            {list.cards.length > 0 && <Totals cards={list.cards} />}
            {list.cards.length > 0 && <Outputs list={list} task={task} />}
            <AddCards list={list} task={task} />
          </div>
          {list.cards.length > 0 && <CheckIn list={list} onError={setError} />}
        </div>
      ) : (
        <>
          <p>{t('cards_intro_what')}</p>
          <p>{t('cards_intro_limits')}</p>
          <Button {...task('turn_on', () => list.run(admissionCommand(desk, 'cards')))} tone="act" />
          {isTested(desk.state) && (
            <Button
              act="clean-start"
              label={t('clean_start')}
              detail={t('clean_start_first')}
              run={() => [setError(null), openCleanStart(desk)]}
            />
          )}
        </>
      )}
    </Dialog>
  );
}

/** @param {{cards: CardList['cards']}} props */
function Totals({ cards }) {
  const { t, i18n } = useDesk();
  const totals = {
    issued: cards,
    claimed: cards.filter(({ claimed_at }) => claimed_at !== undefined),
    reissued: cards.filter(({ generation }) => generation > 1),
    revoked: cards.filter(({ state }) => state === 'revoked'),
  };
  return (
    <dl class="cards-totals">
      {Object.entries(totals).map(([name, { length }]) => (
        <div key={name}>
          <dt class="small soft">{t(`cards_total_${name}`)}</dt>
          <dd data-total={name}>{i18n.number(length)}</dd>
        </div>
      ))}
    </dl>
  );
}

/** @param {{list: CardList, task: Task}} props */
function AddCards({ list, task }) {
  const desk = useDesk(),
    { t, pick } = desk.i18n,
    groups = desk.state.workshop?.groups ?? [];
  const [count, setCount] = useState('');
  const [group, setGroup] = useState('');
  const members = desk.state.workshop?.meeting?.members;
  const fixed = Object.values(desk.state.items).find(
    (item) => item.status !== 'closed' && typeof item.params?.eligible === 'number',
  );

  async function make() {
    const wanted = wholeNumber(count);
    if (!(wanted >= 1 && wanted <= 2000)) throw new Error(t('cards_bad_count'));
    await list.run({ do: 'cards', count: wanted, ...(group ? { group } : {}) });
    setCount('');
  }
  async function importList() {
    const { openImport } = await whilePending(import('../roster/roster.jsx')).catch(() =>
      Promise.reject(new Error(t('cards_no_answer'))),
    );
    await list.load();
    openImport(desk, list);
  }
  return (
    <>
      <div class="field-grid">
        <TextField name="count" label={t('cards_count')} inputmode="numeric" value={count} onChange={setCount} />
        {groups.length > 0 && (
          <SelectField
            name="group"
            label={t('cards_field_group')}
            value={group}
            onChange={setGroup}
            options={[{ id: '', name: t('cards_any_group') }, ...groups].map(({ id, name }) => [id, pick(name).text])}
          />
        )}
      </div>
      <Buttons
        list={[
          { ...task('make', make), icon: 'plus' },
          task('import', importList),
          !desk.state.room.cards?.issued && {
            ...task('turn_off', () => list.run(admissionCommand(desk, 'open'))),
            tone: 'quiet',
          },
        ]}
      />
      {members && <p class="soft small">{t('cards_members', { count: members })}</p>}
      {fixed && !members && <p class="warning small">{t('cards_own_number', { title: pick(fixed.title).text })}</p>}
    </>
  );
}

/** Printouts, and what applies to all cards at once. @param {{list: CardList, task: Task}} props */
function Outputs({ list, task }) {
  const desk = useDesk(),
    { t, lang } = desk.i18n;
  const claimed = list.cards.filter(({ state }) => state === 'claimed').length;
  const print = () => openPrintDialog(desk, list, 1, list.cards.length);

  async function download() {
    const response = await list.request(`attendance.xlsx?lang=${lang}`);
    saveFile(await response.blob(), `attendance-${desk.code}.xlsx`);
  }
  function reissueAll() {
    const effect = t(isSurveyRunning(desk.state) ? 'cards_reissue_all_survey' : 'cards_reissue_all_rounds');
    confirmStep(
      desk,
      'reissue_all',
      `${t('cards_reissue_all_warning', { count: claimed })} ${effect}`,
      () => reissueClaimed(desk, list),
      print,
    );
  }
  const eraseAll = () => confirmStep(desk, 'erase_all', t('cards_erase_warning'), () => list.changeRows(() => []));
  return (
    <ButtonRow
      class="field"
      list={[
        { act: 'print-cards', label: t('cards_print'), tone: 'act', run: print },
        task('print_attendance', () => list.load().then(() => printAttendance(desk, list))),
        task('download_attendance', download),
        claimed > 0 && { ...task('reissue_all', reissueAll), tone: 'quiet' },
        list.rows.length > 0 && { ...task('erase_all', eraseAll), tone: 'quiet' },
      ]}
    />
  );
}
