// Takes one form through its states, alone in its workshop: empty, filled, sent, and with results.

import { Facilitator, Voter } from '../../support/client.mjs';
import { Server } from '../../support/server.mjs';
import { Phone } from '../room/phone.mjs';
import { FORMS, agendaWith, isSecret, itemOf, phrase } from './forms.mjs';
import { submit, tap } from './tapping.mjs';

/** Other people's ballots, so that a result has something to show. */
function otherBallot(name, at) {
  const { ballot } = FORMS[name],
    ids = itemOf(name).options?.map(({ id }) => id) ?? [],
    other = (id) => ids[(ids.indexOf(id) + (at % 3)) % ids.length],
    moved = (marks) => Object.fromEntries(Object.entries(marks).map(([id, value]) => [other(id), value]));
  if (ballot.choice) return { choice: other(ballot.choice) };
  if (ballot.number) return { number: 3 + at * at };
  if (ballot.words) return { ...ballot, words: [['جودة', 'تصدير', 'Training', ballot.words[0]][at % 4]] };
  const [[key, value]] = Object.entries(ballot);
  return ballot.pairs ? ballot : { [key]: Array.isArray(value) ? value.map(other) : moved(value) };
}

/**
 * @param {any} context of a browser @param {keyof FORMS} name
 * @param {(phone: Phone, state: string, room: {running: Server, desk: Facilitator, other_ballots: object[]}) => Promise<void>} look
 *   called in each state; it may change the size and the language
 */
export async function walkThrough(context, name, look) {
  const running = await Server.start(agendaWith(name)),
    desk = await Facilitator.open(running),
    is_group_work = name === 'group-work',
    others = Array.from(
      { length: is_group_work || name === 'named' ? 0 : 7 },
      (_, at) => new Voter(running, at % 2 ? 'tanneries' : 'designers'),
    ),
    room = { running, desk, other_ballots: others.map((_, at) => otherBallot(name, at)) };
  try {
    await Promise.all(others.map((voter) => voter.start()));
    const phone = await Phone.open(context, running, { group: 'tanneries' }),
      lang = () => phone.page.eval(() => document.documentElement.lang);
    await desk.act('open', { item: name });
    if (!isSecret(name) && !is_group_work) await desk.act('reveal', { item: name });
    if (!is_group_work) await desk.act('countdown', { item: name, seconds: 3000 });
    await phone.sees('the form is there', () => !!document.querySelector('main :is(.paper, [data-option])'));
    await look(phone, 'empty', room);

    const { taps } = FORMS[name],
      last_page = taps.findLastIndex((step) => step.en === phrase('phone/kinds', 'next').en);
    for (const [at, step] of taps.entries()) {
      if (at === last_page) await look(phone, 'page', room);
      await tap(phone, step, await lang());
    }
    await look(phone, 'filled', room);

    others.forEach((voter, at) => voter.cast(name, room.other_ballots[at]));
    await Promise.all(others.map((voter) => voter.settled()));
    await submit(phone, name, await lang());
    await phone.sees('the ballot is recorded', () =>
      Object.keys(localStorage).some((key) => key.endsWith('.receipts')),
    );
    await look(phone, 'sent', room);

    await desk.act('close', { item: name });
    await phone.sees('the vote has closed', () => !document.querySelector('[data-view="vote"]'));
    if (isSecret(name) || is_group_work) await desk.act('reveal', { item: name });
    await phone.sees(
      'the result is drawn',
      () => !!document.querySelector('[data-view="results"] .figure :is(li, .reason)'),
    );
    await look(phone, 'results', room);
    await phone.page.close();
  } finally {
    others.forEach((voter) => voter.stop());
    desk.close();
    await running.stop();
  }
}

/** The whole options that a list shows on a usual phone, by text size. */
const LEAST_OPTIONS = { 100: 5, 130: 2, 200: 1 };

/** What must hold for a form in a state and a view, beyond what holds everywhere. */
export const expectedOf = (name, state, { width, height, percent }) => ({
  is_entered: state === 'filled' || state === 'page',
  least_options:
    state === 'empty' && FORMS[name].is_list && width === 360 && height === 640 ? LEAST_OPTIONS[percent] : 0,
});
