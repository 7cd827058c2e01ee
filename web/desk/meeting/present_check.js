// Ticks on the participant list are not in the log, so they count towards "those present" only as a head count.

import { attendeesOf, differingAttendance } from '../cards/attendees.js';
import { createCardList } from '../cards/card_list.js';
import { confirmDialog } from '../components/dialog.jsx';

/** Calls `close`, after asking which number is right if the list disagrees. @param {Desk} desk @param {() => Promise<void>} close */
export async function checkThosePresent(desk, close) {
  const { t } = desk,
    list = createCardList(desk, desk.key, () => {});
  // An unreadable list must not keep a vote open.
  await list.load().catch(({ message }) => desk.notices.refuse(message));
  const numbers = differingAttendance(attendeesOf(list), desk.state.workshop?.head_count);
  if (!numbers) return close();
  const closeWithList = async () => {
    if ((await desk.perform({ do: 'agenda', what: { head_count: numbers.listed } })).done) await close();
  };
  confirmDialog(desk, {
    name: 'those-present',
    title: t('present_differs_title'),
    text: t('present_differs', numbers),
    actions: [
      { act: 'close-counted', label: t('present_close', { count: numbers.counted }), run: () => void close() },
      {
        act: 'close-listed',
        label: t('present_close', { count: numbers.listed }),
        tone: 'act',
        run: () => void closeWithList(),
      },
    ],
  });
}
