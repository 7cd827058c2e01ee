// A ballot as far as it needs no network: the question, the rule in words, the paper, and the dock at the thumb. The console's preview shows
// it alone; on a phone, vote-view.js adds sending and the slip.

import { el, setAttr, setShown, setText } from '../shared/dom.js';
import { createDock } from './dock.js';
import { seedOf } from './order.js';
import { createQuestion } from './paper.js';

const PRIVACY_NOTICES = { written: 'shown_without_name', reopened: 'reopened_notice' };

/** @typedef {import('../shared/wire.js').Item} Item */
/** @typedef {import('../shared/wire.js').Ballot} Ballot */

/** A vote that is neither secret nor by name needs no words about it. @param {Item|null|undefined} item */
export const isPlain = (item) => !['secret', 'named'].includes(item?.secrecy ?? '');

/** @param {import('./phone.js').Context} context @param {Item} item */
export function createBallotView(context, item) {
  const { i18n, say } = context;
  let hint = /** @type {import('./kinds.js').Saying|undefined} */ (undefined),
    paper = /** @type {import('./kinds.js').Paper|undefined} */ (undefined),
    secrecy = /** @type {import('./phone.js').Mounted|undefined} */ (undefined);
  const question = createQuestion(i18n),
    round = el('strong', { class: 'round small soft' }),
    rule = el('p', { class: 'rule' }),
    privacy = el('p', { class: 'rule', 'data-notice': 'privacy' }),
    rules = el('div', { class: 'rules' }, rule, privacy),
    place = el('div', { class: 'stack' }),
    dock = createDock(i18n);
  const root = el(
    'section',
    { class: 'view view-vote', 'data-view': 'vote', 'data-state': 'draft' },
    round,
    question.root,
    rules,
    place,
    dock.links,
    dock.root,
  );

  /** Why nothing happened; nothing takes that away. @param {import('./kinds.js').Saying} [saying] */
  function answer(saying) {
    hint = saying;
    view.used_at = Date.now();
    context.refresh();
    if (hint) say(i18n.t(...hint));
  }

  /** @type {import('./kinds.js').Hand['touch']} */
  function touch(change) {
    const { limit, note, said } = context.session.voting.touch(view.item, change);
    if (!limit) view.touched();
    answer(limit ?? note);
    if (!hint && said) say(said);
    return !limit;
  }

  /** The keyboard starts again at the question. */
  function anew() {
    answer();
    question.focus();
  }

  const view = {
    root,
    place,
    dock,
    item,
    answer,
    anew,
    /** When the voter last did something on the form, by the phone's clock. */
    used_at: Date.now(),
    touched() {},
    /** @param {Ballot} draft @param {import('./kinds.js').Former} former @param {Parameters<typeof dock.update>[3]} how */
    update(draft, former, how) {
      const now = view.item;
      // The paper waits for what is to be known before the first choice.
      if (!secrecy && !isPlain(now)) {
        secrecy = context.late.get('secrecy')?.createSecrecy(context, anew);
        if (secrecy) rules.before(secrecy.root);
      }
      secrecy?.update(now);
      if (secrecy) setShown(secrecy.root, !how.sent || now.secrecy === 'named');
      const kind = secrecy || isPlain(now) ? context.kindOf(now) : null;
      if (kind && !paper) {
        paper = kind.createPaper(i18n, now, { touch, say, answer });
        place.replaceChildren(paper.root);
      }
      setAttr(root, 'data-paper', kind ? 'there' : 'coming');
      setText(round, i18n.t('round', { n: now.round }));
      setShown(round, !!now.rounds?.[now.round - 1]?.numbered);
      question.update(now);
      setText(rule, kind?.rule(i18n, now) ?? '');
      const notice = now.privacy_notice ? PRIVACY_NOTICES[now.privacy_notice] : '';
      setText(privacy, notice && i18n.t(notice));
      setShown(privacy, notice !== '');
      setShown(rules, !how.sent);
      setShown(place, !how.sent);
      if (how.sent) paper?.reset?.();
      else paper?.update(now, draft, seedOf(context.session.storage), former);
      const is_unfinished = !kind || !!kind.lack(now, draft) || !!kind.reminder?.(i18n, now, draft),
        state = { ...how, is_unfinished };
      dock.update(
        kind?.left(i18n, now, draft),
        (!how.sent && paper?.steps?.()) || {},
        touch,
        hint && i18n.t(...hint) !== paper?.problem?.() ? { ...state, hint: i18n.t(...hint), strong: true } : state,
      );
    },
  };
  return view;
}
