// Counting a closed round without those who came after a moment. The room knows the moments in which people came, and how many ballots would go.

import { el, setShown, setText } from '../../shared/dom.js';
import { isByTables } from '../../shared/projects.js';
import { openDialog } from '../widgets/dialog.js';
import { roundOf, viewedRound } from '../state/ui.js';

/** @typedef {{since: number, at: number, rush?: true, voters: number, ballots: number}} Moment */

/** Of an afternoon in which somebody came each minute, the last ones are enough. */
const MOMENTS = 40;

/** @param {import('../state/context.js').Desk} desk @param {import('../../shared/wire.js').Item} item */
export async function openLatecomersForm(desk, item) {
  const { i18n } = desk,
    round = viewedRound(item, desk.ui),
    without = (roundOf(item, round)?.excluded ?? 0) > 0;
  // The server refuses this, and offers no times.
  const is_barred = desk.state.workshop?.admission === 'cards' && item.secrecy === 'pseudonymous' && !isByTables(item);
  const moments = await desk.arrivals(item.id, round);
  const known = moments.filter(({ ballots }) => ballots > 0).slice(-MOMENTS);
  const time = new Intl.DateTimeFormat(`${i18n.lang}-u-nu-${i18n.digits}`, { timeStyle: 'medium' });
  const wrong = el('p', { class: 'wrong', role: 'alert' });
  const choice = el(
    'select',
    { class: 'input', id: 'late-since', 'data-field': 'since' },
    ...known.map((moment) => el('option', { value: String(moment.since) }, wordsOf(moment))),
  );
  // What the room noticed is most likely what is meant; else the newest, which takes the fewest.
  choice.value = String((known.find(({ rush }) => rush) ?? known[known.length - 1])?.since ?? '');
  const lock = el('input', { type: 'checkbox', checked: true, 'data-field': 'lock' });
  const { dialog, close } = openDialog(i18n, {
    name: 'late',
    title: i18n.t('late_title', { n: round }),
    body: [
      is_barred ? null : el('p', { class: 'soft' }, i18n.t('late_text')),
      known.length === 0
        ? el('p', null, i18n.t(is_barred ? 'late_cards' : 'late_none'))
        : el('div', { class: 'field' }, el('label', { for: choice.id }, i18n.t('late_from')), choice),
      known.length === 0 ? null : el('label', { class: 'check' }, lock, el('span', null, i18n.t('late_lock'))),
      wrong,
    ],
    answers: [
      { act: 'cancel', label: i18n.t('cancel') },
      { act: 'late-back', label: i18n.t('late_back'), run: () => send(undefined) },
      {
        act: 'late-lock',
        label: i18n.t('late_only_lock'),
        run: () => void desk.perform({ do: 'lock', since: Number(choice.value) }),
      },
      { act: 'late-sure', label: i18n.t('late_sure'), tone: 'danger', run: () => send(Number(choice.value)) },
    ],
  });
  const button = (/** @type {string} */ act) =>
    /** @type {HTMLElement} */ (dialog.querySelector(`[data-act="${act}"]`));
  setShown(button('late-back'), without);
  setShown(button('late-lock'), false);
  setShown(button('late-sure'), known.length > 0);

  /** @param {Moment} moment */
  function wordsOf({ at, rush, ballots }) {
    const when = time.format(at);
    return `${rush ? i18n.t('late_rush', { time: when }) : when} · ${i18n.t('late_ballots', { n: ballots })}`;
  }

  /** @param {number | undefined} since */
  function send(since) {
    ask(since);
    return false;
  }

  /** @param {number | undefined} since */
  async function ask(since) {
    const answer = await desk.ask({ do: 'exclude', item: item.id, round, ...(since === undefined ? {} : { since }) });
    if (!answer.done) {
      // If their votes cannot be excluded, they can still be kept out of the next round.
      setShown(button('late-lock'), since !== undefined);
      return setText(wrong, answer.text ?? i18n.t('no_answer'));
    }
    close();
    if (since !== undefined && lock.checked) desk.perform({ do: 'lock', since });
  }
}
