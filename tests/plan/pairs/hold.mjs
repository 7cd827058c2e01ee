// Holds a day with any slips. The days share a server, so each is a generator that pauses where it needs a restart.

import { Meeting, TESTER } from './meeting.mjs';
import { SLIPS } from './slips.mjs';

/**
 * Those who vote after the slips of `midway`. With the newcomer they are three of one group, because a reopening would count one or two
 * of a group under "others".
 */
const LATE_VOTERS = [6, 8];

/** The step in which a slip happens. @param {object} day @param {string} name */
export const stepOf = ({ steps }, name) =>
  steps.findIndex(({ vote, contrary }) => contrary && (SLIPS[name].suits?.(vote) ?? true));

function agendaOf(day, slips) {
  const prepared = ({ vote }, step) =>
      slips.reduce((draft, slip) => (slip.step === step && slip.prepare?.(draft)) || draft, vote),
    items = day.steps.filter(({ vote }) => vote).map(prepared);
  // The start page names a workshop after its only question.
  return { sawt: 1, languages: ['ar', 'en'], title: items[0].title, ...day.agenda, items };
}

/**
 * Yields "night" once, and then "restart" for a slip that needs one. The caller restarts the server before it continues.
 * @param {object} ready of the server @param {object} day @param {string[]} names of slips
 * @param {(meeting: Meeting, step: number, moment: 'open' | 'closed') => Promise<void>} look is called for each vote that can have a slip
 * @returns {AsyncGenerator<'night' | 'restart', Meeting>} the caller closes the meeting
 */
export async function* hold(ready, day, names, look) {
  const slips = Object.keys(SLIPS)
      .filter((name) => names.includes(name))
      .map((name) => ({ ...SLIPS[name], step: stepOf(day, name) })),
    meeting = await Meeting.open(ready, day, agendaOf(day, slips)),
    voters = [...day.members.keys()],
    newcomer = voters.pop(),
    early_voters = voters.filter((voter) => !LATE_VOTERS.includes(voter));
  async function happen(moment, step) {
    for (const slip of slips) if ((step ?? slip.step) === slip.step) await slip[moment]?.(meeting, slip.step);
  }

  await happen('evening');
  yield 'night';
  await meeting.reconnect();
  await happen('morning');
  await meeting.join([TESTER, ...voters]);

  for (const [step, { add, ballots, contrary, present }] of day.steps.entries()) {
    if (add) await meeting.act({ do: 'add', what: add(meeting.counted), after: meeting.vote(step - 1).id });
    await happen('start', step);
    await meeting.onVote('open', step);
    await meeting.cast(step, early_voters, ballots);
    await happen('midway', step);
    if (slips.some((slip) => slip.restarts && slip.step === step)) {
      yield 'restart';
      await meeting.reconnect();
    }
    if (contrary) await meeting.join([newcomer]);
    await meeting.cast(step, LATE_VOTERS, ballots);
    if (contrary) await look(meeting, step, 'open');
    if (meeting.phones.has(newcomer)) await meeting.cast(step, [newcomer], ballots);
    const { id: item, round } = meeting.vote(step);
    meeting.counted.push({ item, round });
    const mistyped = slips.find((slip) => slip.present && slip.step === step)?.present;
    await meeting.act({ do: 'close', item, present: mistyped ?? present }, { do: 'reveal', item });
    await happen('closed', step);
    if (step === day.steps.length - 1) await happen('end');
    if (contrary) await look(meeting, step, 'closed');
  }
  return meeting;
}
