// Connects the assistant's page to a workshop. Its `desk` has only the members that the assistant's screens use.

import { render } from 'preact';
import { connectWith } from '../../shared/key_socket.js';
import { createStore } from '../../shared/store.js';
import { nameTab } from '../../shared/tab.js';
import { WELCOME } from '../../shared/wire.js';
import { HostContext } from '../components/context.js';
import { eraseDraftsAtClose, eraseDraftsWithLink } from '../paper/drafts.js';
import { createQuestionList } from '../questions/question_list.js';
import { createNotices } from '../shell/notices.jsx';
import { whenNothingIsPressed } from '../shell/pressed.js';
import { createActs } from '../state/acts.js';
import { AssistantPage } from './page.jsx';
import { createTeamwork } from './teamwork.js';

const TICK_MS = 250;

/** @param {{root: HTMLElement, code: string, key: string, i18n: I18n}} place */
export function openAssistantPage({ root, code, key, i18n }) {
  const store = createStore(draw, whenNothingIsPressed());
  /** @type {Set<() => void>} */
  const listeners = new Set();
  const socket = connectWith({
    code,
    key,
    role: 'assistant',
    hello: () => ({ lang: i18n.lang, compact: true }),
    onMessage(message) {
      store.dispatch(message);
      if (message.type === WELCOME) acts.resend();
      teamwork.receive(message);
      acts.receive(message);
    },
    onState(link) {
      eraseDraftsWithLink(desk, link);
      desk.change({ link });
    },
  });
  const acts = createActs({ send: socket.send, now: () => Date.now(), onChange: store.schedule }),
    teamwork = createTeamwork(socket.send, () => store.state);
  const desk = /** @type {Desk} */ ({
    role: 'assistant',
    code,
    key,
    i18n,
    t: i18n.t,
    notices: createNotices(i18n, store.schedule),
    questions: createQuestionList(i18n, { code, key }, store.schedule),
    get state() {
      return store.state;
    },
    ui: { link: { lost_ms: 0 } },
    change(part) {
      desk.ui = { ...desk.ui, ...part };
      store.schedule();
    },
    subscribe(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    ask: acts.perform,
    async perform(act) {
      const answer = await acts.perform(act);
      if (!answer.done) desk.notices.refuse(answer.text ?? i18n.t('no_answer'));
      return answer;
    },
    pending: acts.pending,
    clock: socket.now,
  });
  Object.assign(desk, teamwork.shared);

  function draw() {
    const { workshop, welcomed, entry } = store.state,
      view = desk.ui.link.phase === 'ended' ? 'ended' : welcomed ? 'assistant' : 'connecting';
    if (workshop) i18n.setWorkshop(workshop);
    nameTab(i18n.t('assistant'));
    render(
      <HostContext.Provider value={desk}>
        <AssistantPage view={view} />
      </HostContext.Provider>,
      root,
    );
    Object.assign(document.body.dataset, { view, entry });
    for (const listener of listeners) listener();
  }

  i18n.subscribe(() => {
    socket.hello();
    draw();
  });
  setInterval(() => {
    acts.expire();
    if (desk.notices.busy) store.schedule();
  }, TICK_MS);
  eraseDraftsAtClose(desk);
  draw();
}
