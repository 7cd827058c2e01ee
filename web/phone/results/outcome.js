// Results on the phone: what was decided, the picture of the wall made small with my own choice marked, how many took part, and the
// codes by which the round and my ballot can be found in the log.

import { asItStands, createAnnulledNote } from '../../shared/annulled.js';
import { isRanked } from '../../shared/chart_model.js';
import { createDecision, hasVerdict } from '../../shared/decision.js';
import { el, setShown, setText } from '../../shared/dom.js';
import { toNumber } from '../../shared/numbers.js';
import { isWithheld, pendingText } from '../../shared/result_status.js';
import { tallyOf } from '../../shared/store.js';
import { checkOf, createCode } from '../parts.js';
import { figureFor } from './figures.js';

/** @typedef {import('../../shared/i18n.js').I18n} I18n */
/** @typedef {import('../../shared/store.js').State} State */
/** @typedef {import('../../shared/wire.js').Item} Item */
/** @typedef {import('../../shared/wire.js').Mine} Mine */

/** @param {import('../phone.js').Context} context */
export function createResults(context) {
  const { i18n, kindOf, late } = context;
  const place = el('div', { class: 'figure' });
  let figure = /** @type {import('./figures.js').Figure|null} */ (null),
    make = /** @type {unknown} */ (null);
  const decision = createDecision(i18n),
    base = el('p', { class: 'soft small num', 'data-base': '' }),
    none = el('p', { class: 'soft', 'data-pending': '' });
  const receipt = createCode('receipt'),
    check = createCode('check'),
    codes = el('div', { class: 'codes' }, receipt.root, check.root),
    annulled = createAnnulledNote(i18n);
  const root = el('div', { class: 'results' }, decision.root, annulled.root, none, place, base, codes);

  return {
    root,
    /** @param {State} state @param {Item} plan @param {number} round @param {Mine|null} mine */
    update(state, plan, round, mine) {
      const item = asItStands(plan, round),
        tally = tallyOf(state, item.id, round),
        final = round < item.round || item.status === 'closed';
      const result = item.revealed || round < item.round ? tally?.result : undefined;
      annulled.update(item, round);
      decision.update(item, !hasVerdict(item, tally) || result?.sheets || !result ? null : tally); // among ideas and projects nothing is decided
      const pending = pendingText(i18n, state, item, tally);
      setShown(place, !!result && !isWithheld(tally));
      setShown(none, !result || pending !== '');
      setText(none, pending || i18n.t('no_result'));
      setText(base, result && tally ? baseText(i18n, item, tally, final) : '');
      setShown(base, base.textContent !== '');
      if (result && tally) {
        if (make !== figureFor(item) || !figure) {
          make = figureFor(item);
          figure = figureFor(item)(i18n);
          place.replaceChildren(figure.root);
        }
        const marks = marksOf(i18n, item, mine, kindOf);
        late.get('thread')?.note(marks, context, item);
        const order = state.stage.item === item.id ? state.stage.order : undefined;
        figure.update(item, { tally, final, ranked: isRanked(item, final, order), marks });
      }
      setShown(codes, final);
      receipt.update(i18n, mine?.code);
      check.update(i18n, checkOf(item, round));
    },
  };
}

/** What stands beside the options that I chose. @param {I18n} i18n @param {Item} item @param {Mine|null} mine @param {(item: Item) => import('../kinds.js').Kind|null} kindOf */
function marksOf(i18n, item, mine, kindOf) {
  const ballot = mine?.ballot ?? {},
    priced = !!item.params?.costs;
  return new Map(
    (kindOf(item)?.lines(i18n, item, ballot) ?? []).map(({ id, number, text, mark }) => [
      ballot.words ? text.text : id,
      ballot.ranking
        ? i18n.t('my_place', { n: number ?? 0 })
        : mark && !priced
          ? `${i18n.t('mine')}: ${mark}`
          : i18n.t('mine'),
    ]),
  );
}

/** How many took part, and what shares are shares of where it is not these. @param {I18n} i18n @param {Item} item @param {import('../../shared/wire.js').Tally} tally @param {boolean} final */
function baseText(i18n, { form }, tally, final) {
  const { ballots, voters, result } = tally;
  const { base, turnout } = /** @type {import('../../shared/wire.js').Result} */ (result),
    people = { voted: ballots, voters };
  const took_part = turnout.empty
    ? i18n.t('took_part_but', {
        ...people,
        votes: i18n.t('ballots', { n: turnout.counted }),
        silent: i18n.t('abstentions', { n: turnout.empty }),
      })
    : i18n.t('took_part', people);
  return [
    final && took_part, // until then the room's turnout says it
    form?.shares && base.of !== 'voters' && !isWithheld(tally) && i18n.t('base_dots', { n: toNumber(base.value) }),
  ]
    .filter(Boolean)
    .join(' · ');
}
