// The piles of a round, and what can be done with each.

import { isPaperOnly } from '../../shared/paper.js';
import { Buttons } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { confirmDialog } from '../components/dialog.jsx';
import { Note } from '../components/text.jsx';
import { askOrThrow } from '../state/ask.js';
import { isPresent } from '../state/turnout.js';
import { ballotsIn, pilesOf } from './rounds.js';

/** @typedef {import('./drafts.js').Draft} Draft */

/** What to know before so many papers are added. @param {{item: Item, count: number}} props */
export function PileWarnings({ item, count }) {
  const { t, state, role } = useDesk(),
    { of = 0, recorded = 0 } = state.room.attendance ?? {};
  const total = ballotsIn(state, item) + count,
    people = isPresent(state.room.attendance) ? of : isPaperOnly(item) ? recorded : 0,
    sum = t('pile_total', { total });
  if (role !== 'facilitator') return null;
  return people > 0 && total > people ? (
    <Note class="warning" data-part="too-many-papers" text={`${sum} ${t('pile_exceeds', { people })}`} />
  ) : (
    <Note text={sum} />
  );
}

/** @param {{item: Item, drafts: Draft[], onSend: (command: Act) => unknown, onCorrect?: (draft: Draft) => void}} props `drafts` were typed in this browser */
export function PileList({ item, drafts, onSend, onCorrect }) {
  const desk = useDesk(),
    { t } = desk,
    may_add = desk.role === 'facilitator';
  /** @param {string} pile @param {string} state @returns {Act} */
  const command = (pile, state) => ({ do: 'pile', item: item.id, round: item.round, pile, state });
  /** @param {string} pile */
  const withdraw = (pile) =>
    confirmDialog(desk, {
      name: 'withdraw-pile',
      title: t('pile_withdraw'),
      text: t('pile_withdraw_text'),
      tone: 'danger',
      run: () => askOrThrow(desk, command(pile, 'withdrawn')),
    });
  return (
    <ul class="piles">
      {pilesOf(item).map(({ id, state, count }, at) => {
        const own = drafts.find(({ pile }) => pile === id),
          is_due = may_add && state === 'ready';
        return (
          <li key={id} class="stack gap-1" data-pile={state}>
            <div class="row">
              <p role="status">
                <b>{t('pile_name', { at: at + 1, n: count })}</b> · {t(`pile_is_${state}`)}
              </p>
              <Buttons
                list={[
                  is_due && {
                    act: 'accept-pile',
                    label: t('pile_add', { n: count }),
                    tone: 'act',
                    run: () => onSend(command(id, 'added')),
                  },
                  state !== 'withdrawn' &&
                    (may_add || (own && state !== 'added')) && {
                      act: 'withdraw-pile',
                      label: t('pile_withdraw'),
                      tone: 'quiet',
                      run: () => withdraw(id),
                    },
                  state === 'withdrawn' &&
                    own &&
                    onCorrect && { act: 'correct-pile', label: t('pile_correct'), run: () => onCorrect(own) },
                ]}
              />
            </div>
            {is_due && <PileWarnings item={item} count={count} />}
          </li>
        );
      })}
    </ul>
  );
}
