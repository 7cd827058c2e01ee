// The console's "Voting cards" dialog: turning cards on, making and printing them, the participant list, and check-in.
// An on-demand bundle.

import { words } from '#words/cards';
import { el, setShown, setText } from '../../shared/dom.js';
import { saveFile } from '../../shared/save_file.js';
import { openDialog } from '../widgets/dialog.js';
import { confirmStep } from './card_dialog.jsx';
import { createCardList } from './card_list.js';
import { createCheckIn } from './check_in.jsx';
import { openPrintDialog } from './print_dialog.jsx';
import { printAttendance, removePrintout } from './printing.jsx';
import { isSurveyRunning, reissueClaimed } from './reissue.js';
import { attempt, buttonOf, labelled, selectOf, wholeNumber } from './widgets.jsx';

/** @typedef {import('../state/context.js').Desk} Desk */

const WATCH_MS = 500;
/** The list is not in the log, so another console's changes to it are found by asking. */
const RELOAD_MS = 15000;

/** @param {Desk} desk @param {'open' | 'cards'} admission */
function admissionCommand({ state }, admission) {
  const { digits, group_limit, group_required } = state.workshop ?? {};
  return { do: 'agenda', what: { settings: { digits, group_limit, group_required, admission } } };
}

/** @param {Desk} desk @param {string} key the facilitator's */
export function openCards(desk, key) {
  const { i18n } = desk;
  i18n.add(words);
  const problem = el('p', { class: 'wrong', role: 'alert' }),
    list = createCardList(desk, key, update),
    check_in = createCheckIn(desk, list, problem),
    hasCards = () => desk.state.workshop?.admission === 'cards';
  /** @param {string} name @param {() => Promise<unknown>} work @param {string} [tone] */
  const action = (name, work, tone) =>
    buttonOf(name.replace(/_/g, '-'), i18n.t(`cards_${name}`), () => attempt(problem, work), tone);

  const count = el('input', { class: 'input', name: 'count', inputmode: 'numeric', autocomplete: 'off' }),
    groups = desk.state.workshop?.groups ?? [],
    group = selectOf(
      { name: 'group' },
      [
        ['', i18n.t('cards_any_group')],
        ...groups.map(({ id, name }) => /** @type {[string, string]} */ ([id, i18n.pick(name).text])),
      ],
      '',
    );

  async function make() {
    const wanted = wholeNumber(count.value);
    if (!(wanted >= 1 && wanted <= 2000)) throw new Error(i18n.t('cards_bad_count'));
    await list.run({ do: 'cards', count: wanted, ...(group.value ? { group: group.value } : {}) });
    count.value = '';
  }

  async function importList() {
    const { openImport } = await import('../roster/roster.jsx').catch(() =>
      Promise.reject(new Error(i18n.t('cards_no_answer'))),
    );
    await list.load();
    openImport(desk, list);
  }

  async function downloadAttendance() {
    const response = await list.request(`attendance.xlsx?lang=${i18n.lang}`);
    saveFile(await response.blob(), `attendance-${desk.state.workshop?.code}-${i18n.lang}.xlsx`);
  }

  const claimedCount = () => list.cards.filter(({ state }) => state === 'claimed').length;

  function confirmReissueAll() {
    const warning = [
      i18n.t('cards_reissue_all_warning', { count: claimedCount() }),
      i18n.t(isSurveyRunning(desk.state) ? 'cards_reissue_all_survey' : 'cards_reissue_all_rounds'),
    ];
    confirmStep(i18n, 'reissue_all', warning.join(' '), () =>
      attempt(problem, async () => {
        await reissueClaimed(desk, list);
        openPrintDialog(desk, list, 1, list.cards.length);
      }),
    );
  }

  const intro = el(
      'div',
      { class: 'cards-part' },
      ...['what', 'limits'].map((part) => el('p', null, i18n.t(`cards_intro_${part}`))),
      el(
        'p',
        null,
        action('turn_on', () => list.run(admissionCommand(desk, 'cards')), 'act'),
      ),
    ),
    totals = el(
      'dl',
      { class: 'cards-totals' },
      ...['issued', 'claimed', 'reissued', 'revoked'].map((name) =>
        el('div', null, el('dt', null, i18n.t(`cards_total_${name}`)), el('dd', { 'data-total': name })),
      ),
    ),
    own_number = el('p', { class: 'cards-warning' }),
    turn_off = action('turn_off', () => list.run(admissionCommand(desk, 'open')), 'quiet'),
    erase = buttonOf(
      'erase-all',
      i18n.t('cards_erase_all'),
      () =>
        confirmStep(i18n, 'erase_all', i18n.t('cards_erase_warning'), () =>
          attempt(problem, () => list.changeRows(() => [])),
        ),
      'quiet',
    ),
    reissue_all = buttonOf('reissue-all', i18n.t('cards_reissue_all'), confirmReissueAll, 'quiet'),
    outputs = el(
      'div',
      { class: 'row' },
      buttonOf('print-cards', i18n.t('cards_print'), () => openPrintDialog(desk, list, 1, list.cards.length), 'act'),
      action('print_attendance', () => list.load().then(() => printAttendance(desk, list.cards, list.rows))),
      action('download_attendance', downloadAttendance),
      reissue_all,
      erase,
    ),
    manage = el(
      'div',
      { class: 'cards-part' },
      totals,
      own_number,
      el(
        'div',
        { class: 'row cards-make' },
        labelled(i18n.t('cards_count'), count),
        groups.length > 0 && labelled(i18n.t('cards_field_group'), group),
        action('make', make),
        action('import', importList),
        turn_off,
      ),
      outputs,
      check_in.root,
    );

  function update() {
    const { cards } = list,
      fixed = Object.values(desk.state.items).find(
        (item) => item.status !== 'closed' && typeof item.params?.eligible === 'number',
      );
    setShown(intro, !hasCards());
    setShown(manage, hasCards());
    for (const part of [totals, outputs, check_in.root]) setShown(part, cards.length > 0);
    setShown(turn_off, cards.length === 0);
    setShown(reissue_all, claimedCount() > 0);
    setShown(erase, list.rows.length > 0);
    setShown(own_number, fixed !== undefined);
    if (fixed) setText(own_number, i18n.t('cards_own_number', { title: i18n.pick(fixed.title).text }));
    const counts = [
      cards.length,
      cards.filter(({ claimed_at }) => claimed_at !== undefined).length,
      cards.filter(({ generation }) => generation > 1).length,
      cards.filter(({ state }) => state === 'revoked').length,
    ];
    totals.querySelectorAll('dd').forEach((node, at) => setText(node, i18n.number(counts[at])));
    check_in.update();
  }

  const { dialog } = openDialog(i18n, {
    name: 'cards',
    title: i18n.t('cards_title'),
    wide: true,
    body: [intro, manage],
    foot: problem,
  });
  let loaded = { version: '', at: 0 },
    is_loading = false;
  async function watch() {
    const version = JSON.stringify([hasCards(), desk.state.room.cards, desk.state.room.voters]);
    if (is_loading || (version === loaded.version && Date.now() < loaded.at + RELOAD_MS)) return;
    loaded = { version, at: Date.now() };
    is_loading = true;
    await list.load().catch((error) => setText(problem, error.message));
    is_loading = false;
  }
  const timer = setInterval(watch, WATCH_MS);
  dialog.addEventListener('close', () => {
    clearInterval(timer);
    removePrintout();
  });
  update();
  void watch();
}
