// One workshop at the desk: the connection, what is known, and the parts of the page kept in step with it. The page is made
// anew when the language changes; everything it shows comes from the state, so nothing is lost by that.

import { el, setAttr, setShown, setText } from '../shared/dom.js';
import { connectWith, fetchTally } from '../shared/key_socket.js';
import { hasNewKeys, takeExpectedKey } from '../shared/page_keys.js';
import { answerPresses } from '../shared/remote.js';
import { createStore } from '../shared/store.js';
import { nameTab } from '../shared/tab.js';
import { ADDRESS, ARRIVALS, PING, PONG, WELCOME } from '../shared/wire.js';
import { primary } from './live/actions.js';
import { createActs } from './state/acts.js';
import { createAgenda } from './live/agenda.js';
import { createCommands } from './commands.js';
import { watchFileDrops } from './deck/deck_dialogs.jsx';
import { createDialogs } from './dialogs.js';
import { createHeader } from './header.js';
import { createImageStore } from './images/image_store.js';
import { createQuestionList } from './questions/question_list.js';
import { commandOf, steady } from './state/keys.js';
import { createOlderTallies } from './state/older_tallies.js';
import { createNotices } from './widgets/notices.js';
import { createNow } from './live/now.js';
import { createEditor } from './prepare/editor.js';
import { createPanes } from './panes.js';
import { whenNothingIsPressed } from './widgets/pressed.js';
import { createRehearsalBar } from './rehearsal/bar.js';
import { createSimulation } from './rehearsal/simulation.js';
import { createRoom } from './live/room.js';
import { createStillOpen } from './live/still_open.js';
import { createSorting } from './ideas/sort.jsx';
import { createArchivedBar } from './start/archived_bar.js';
import { drawEnded } from './ended.js';
import { currentItem, firstUi, isArmed } from './state/ui.js';
import { isSurvey, surveyQuestions } from './survey/survey.js';
import { keepAwake } from './wake.js';

/** @typedef {import('./state/context.js').Desk} Desk */
/** @typedef {import('./state/context.js').Part} Part */

const PING_EVERY_MS = 4000;
/** Countdown, second presses and "open again" run by this clock. */
const TICK_MS = 250;

/**
 * @param {object} place
 * @param {HTMLElement} place.root
 * @param {string} place.code
 * @param {string} place.key
 * @param {import('../shared/i18n.js').I18n} place.i18n
 * @param {import('../shared/storage.js').Storage} place.storage
 * @param {ReturnType<typeof import('../shared/theme.js').createTheme>} place.theme
 */
export function openCockpit({ root, code, key, i18n, storage, theme }) {
  const store = createStore(draw, whenNothingIsPressed());
  /** @type {number[]} the newest five */
  let delays = [];
  /** @type {Part[]} */
  let parts = [];
  let ui = firstUi(storage),
    language = '',
    stage_item = /** @type {string | null} */ (null);

  /** @type {Set<() => void>} */
  const listeners = new Set();
  let arrived = /** @type {(moments: import('./access/latecomers_form.js').Moment[]) => void} */ (() => {});

  const older_tallies = createOlderTallies(
    (wanted) => fetchTally({ code, key, role: 'facilitator' }, wanted),
    store.dispatch,
  );
  const socket = connectWith({
    code,
    key,
    role: 'facilitator',
    hello: () => ({ lang: i18n.lang, compact: true }),
    onMessage(message) {
      older_tallies.hear(message);
      store.dispatch(message);
      if (message.type === WELCOME) welcome();
      if (message.type === PONG && typeof message.t === 'number')
        delays = [...delays.slice(-4), Math.round(performance.now() - message.t)];
      if (message.type === ARRIVALS) arrived(message.moments);
      acts.receive(message);
    },
    onState(link) {
      if (link.phase === 'ended' && takeExpectedKey()) return;
      if (link.phase === 'ended') simulation.stop();
      ui = { ...ui, link };
      store.schedule();
    },
  });
  const acts = createActs({ send: socket.send, now: () => Date.now(), onChange: store.schedule });
  const notices = createNotices(i18n, () => Date.now());
  const wake = keepAwake(storage, store.schedule);
  const simulation = createSimulation(code, i18n, () => store.state);

  /** @type {Desk} */
  const desk = {
    code,
    key,
    subscribe(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    editor: /** @type {any} */ (null),
    i18n,
    theme,
    notices,
    images: createImageStore(i18n, { code, key }, store.schedule),
    questions: createQuestionList(i18n, { code, key }, store.schedule),
    get state() {
      return store.state;
    },
    get ui() {
      return ui;
    },
    change(part) {
      if ('hidden' in part) storage.set('hidden', part.hidden);
      if ('singles' in part) storage.set('singles', part.singles);
      ui = { ...ui, ...part };
      store.schedule();
    },
    ask: acts.perform,
    async perform(act) {
      const answer = await acts.perform(act);
      if (!answer.done) notices.refuse(answer.text ?? i18n.t('no_answer'));
      return answer;
    },
    sendPhonesTo: (host) => void socket.send({ type: ADDRESS, host }),
    arrivals: (item, round) =>
      new Promise((resolve) => {
        arrived = resolve;
        socket.send({ type: ARRIVALS, item, round });
      }),
    pending: acts.pending,
    clock: socket.now,
    latency: () => (delays.length === 0 ? null : [...delays].sort((a, b) => a - b)[delays.length >> 1]),
    dialogs: /** @type {any} */ (null),
    commands: /** @type {any} */ (null),
    sorting: /** @type {any} */ (null),
  };
  desk.dialogs = createDialogs(desk, key, (on) => desk.change({ singles: on }));
  desk.commands = createCommands(desk, desk.dialogs);
  desk.sorting = createSorting(desk);
  desk.editor = createEditor(desk);

  function welcome() {
    acts.resend();
    i18n.setDigits(store.state.workshop?.digits ?? 'latn');
    if (hasNewKeys()) desk.dialogs.addresses(); // for whoever needs a page now
    socket.send({ type: PING, t: performance.now() });
  }

  function build() {
    language = i18n.lang + i18n.digits;
    const head = createHeader(desk),
      bars = [createRehearsalBar(desk, code, simulation), createArchivedBar(desk), createStillOpen(desk)],
      room = createRoom(desk),
      wake_hint = wake.createHint(desk),
      columns = [createAgenda(desk), createNow(desk), room],
      panes = createPanes(desk);
    room.root.append(wake_hint.root);
    parts = [head, ...bars, ...columns, panes, wake_hint];
    root.replaceChildren(
      el(
        'div',
        { class: 'desk' },
        head.root,
        el('div', { class: 'desk-bars' }, ...bars.map((part) => part.root)),
        el('main', { class: 'columns' }, ...columns.map((part) => part.root)),
        panes.root,
      ),
      notices.root,
    );
    notices.clear();
  }

  function draw() {
    const { phase } = ui.link;
    desk.sorting.update();
    if (phase === 'ended') return drawEnded(root, i18n, ui.link);
    if (!store.state.welcomed) return drawWaiting(root, i18n, ui.link.lost_ms);
    if (language !== i18n.lang + i18n.digits || parts.length === 0) build();
    follow();
    if (isSurvey(store.state)) for (const item of surveyQuestions(store.state)) older_tallies.load(store.state, item);
    older_tallies.load(store.state, currentItem(store.state, ui));
    nameTab(`${i18n.pick(store.state.workshop?.title).text} · ${i18n.t('desk')}`);
    setAttr(document.body, 'data-view', 'cockpit');
    setAttr(document.body, 'data-show', ui.pane);
    setAttr(document.body, 'data-side', ui.side);
    setAttr(document.body, 'data-pending', store.state.questions?.pending || null);
    setAttr(document.body, 'data-entry', store.state.entry);
    for (const part of parts) part.update();
    notices.update();
    for (const listener of listeners) listener();
  }

  /** When the stage moves (this desk, another one, a clicker), the middle goes along. */
  function follow() {
    const { item } = store.state.stage;
    if (item !== stage_item && stage_item !== null && ui.selected === null)
      ui = { ...ui, round: ui.sent === null ? null : ui.round, timing: false, counting: false };
    if (item !== stage_item && ui.sent !== null) ui = { ...ui, sent: null };
    stage_item = item;
    if (ui.selected !== null && !store.state.items[ui.selected]) ui = { ...ui, selected: null };
  }

  i18n.subscribe(() => {
    socket.hello();
    draw();
  });
  setInterval(() => {
    acts.expire();
    const item = store.state.welcomed ? currentItem(store.state, ui) : null;
    if (ui.armed && socket.now() >= ui.armed.until) ui = { ...ui, armed: null };
    if (item?.ends !== undefined || ui.armed || notices.busy || acts.size > 0) store.schedule();
  }, TICK_MS);
  setInterval(() => socket.send({ type: PING, t: performance.now() }), PING_EVERY_MS);
  const obey = listenToKeys(desk);
  answerPresses(code, obey);
  watchFileDrops(desk);
  draw();
}

/** @param {HTMLElement} root @param {import('../shared/i18n.js').I18n} i18n @param {number} lost_ms */
function drawWaiting(root, i18n, lost_ms) {
  setAttr(document.body, 'data-view', 'connecting');
  if (root.firstElementChild?.className !== 'waiting')
    root.replaceChildren(el('p', { class: 'waiting', role: 'status' }));
  const line = /** @type {Element} */ (root.firstElementChild);
  setText(line, i18n.t(lost_ms > 3000 ? 'reconnecting' : 'connecting'));
  setShown(line, lost_ms > 400);
}

/** @param {Desk} desk @returns {(press: import('../shared/remote.js').Press, seen: import('../shared/seen.js').Seen) => string} for keys that were pressed in the wall's window */
function listenToKeys(desk) {
  const obeyed = steady();
  document.addEventListener('keydown', (event) => {
    const target = event.target instanceof Element ? event.target : null;
    // The next key opens the merge dialog, so it must also lead out of it. In a search, Space is typed.
    const is_next = event.key === 'PageDown' || (event.key === ' ' && !isTyping(target));
    const leaves = is_next && desk.sorting.is_open;
    // A Space that is still held down must not press a button of the dialog that it has opened.
    if (event.repeat && is_next) event.preventDefault();
    if (isBusy() && !leaves) return;
    const command = commandOf(event, {
      direction: desk.i18n.dir === 'rtl' ? 'rtl' : 'ltr',
      singles: desk.ui.singles,
      typing: !leaves && isTyping(target),
      pressing:
        target !== null &&
        target !== document.body &&
        target.matches('button, a, summary, input, [role="button"]') &&
        target.matches(':focus-visible'),
    });
    if (command === null) return;
    event.preventDefault();
    if (!obeyed(command, event, performance.now())) return;
    desk.sorting.close();
    desk.commands.run(command);
  });
  // A button pressed by mouse or finger gives the focus back, or the next Space would press it again instead of going on.
  document.addEventListener('click', (event) => {
    if (event.detail > 0 && event.target instanceof Element)
      /** @type {HTMLElement | null} */ (
        event.target.closest('.desk button, .desk a, .desk input[type=checkbox]')
      )?.blur();
  });
  return (press, seen) => {
    const leaves = press === 'step' && desk.sorting.is_open;
    if ((isBusy() && !leaves) || !obeyed(press, { key: '', code: '' }, performance.now())) return '';
    desk.sorting.close();
    desk.change({ seen });
    desk.commands.run(press);
    // Whoever looks at the wall alone reads there that a vote closes with the second press.
    const item = currentItem(desk.state, desk.ui),
      next = item && isArmed(desk.ui, item, desk.clock()) ? primary(desk, item) : null;
    return next ? [next.label, next.detail].filter(Boolean).join(' · ') : '';
  };
}

/** Keys belong to a dialog while one is open. */
function isBusy() {
  return document.querySelector('dialog[open]') !== null || document.body.dataset.view !== 'cockpit';
}

/** @param {Element | null} target */
function isTyping(target) {
  return (
    target instanceof HTMLElement &&
    (target.isContentEditable || target.matches('input:not([type=radio], [type=checkbox]), textarea, select'))
  );
}
