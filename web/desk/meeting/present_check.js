// Ticks on the participant list are not in the log, so they count towards "those present" only as a head count.

import { attendeesOf, listTotals } from '../cards/attendees.js';
import { createCardList } from '../cards/card_list.js';
import { confirmDialog } from '../components/dialog.jsx';
import { attendanceAt, figureWords } from '../state/attendance.js';
import { turnoutOf } from '../state/turnout.js';

/** Calls `close`, after asking which number is right if the list disagrees. @param {Desk} desk @param {Item} item @param {() => Promise<void>} close */
export async function checkThosePresent(desk, item, close) {
  const { t } = desk,
    list = createCardList(desk, desk.key, () => {});
  // An unreadable list must not keep a vote open.
  await list.load().catch(({ message }) => desk.notices.refuse(message));
  const { voted } = turnoutOf(desk.state, item),
    { counted, disputed } = attendanceAt(desk.state, item, { voted, cards: listTotals(attendeesOf(list)) });
  if (!disputed) return close();
  const closeWithList = async () => {
    if ((await desk.perform({ do: 'agenda', what: { head_count: disputed.count } })).done) await close();
  };
  confirmDialog(desk, {
    name: 'those-present',
    title: t('present_differs_title'),
    text: t('present_differs', { counted: figureWords(desk, counted), listed: figureWords(desk, disputed) }),
    // Only the chair knows which number is right, so neither button stands out.
    actions: [
      { act: 'close-counted', label: t('present_close', { count: counted.count }), run: () => void close() },
      {
        act: 'close-listed',
        label: t('present_close', { count: disputed.count }),
        run: () => void closeWithList(),
      },
    ],
  });
}
