// The teller's screen: count a pile, type its papers, and add it or hand it to the facilitator.

import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { isPaperOnly } from '../../shared/paper.js';
import { randomId } from '../../shared/random_id.js';
import { ruleParts } from '../../shared/rules.js';
import { Button, ButtonRow } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Disclosure, TextField } from '../components/fields.jsx';
import { joinFacts, wholeNumber } from '../components/format.js';
import { ErrorText, Note, UserText } from '../components/text.jsx';
import { draftsOf, replaceDraft } from './drafts.js';
import { kindOf, paperToSend, pileLimit, splitMarks } from './marks.js';
import { PaperForm, nextPaper } from './paper_form.jsx';
import { PileList, PileWarnings } from './pile_list.jsx';
import { groupsOn, pilesOf } from './rounds.js';

export { takesPiles } from './rounds.js';

/** @typedef {import('./drafts.js').Draft} Draft */

/** @param {{item: Item}} props an open vote that takes piles */
export function Teller({ item }) {
  const desk = useDesk(),
    { t, i18n, state, reportWork } = desk,
    { id, round } = item,
    piles = pilesOf(item);
  const [, redraw] = useState({}),
    [is_counting, setCounting] = useState(false),
    [is_sending, setSending] = useState(false),
    [error, setError] = useState('');
  const drafts = draftsOf(desk).filter((one) => one.item === id && one.round === round),
    draft = drafts.find(({ pile }) => (piles.find((one) => one.id === pile)?.state ?? 'typing') === 'typing'),
    detail = draft && `${draft.papers.length}/${draft.count}`;
  useEffect(
    () => reportWork(detail ? { task: 'paper', item: id, round, detail } : null),
    [reportWork, id, round, detail],
  );
  useEffect(() => () => reportWork(null), [reportWork]);

  /** @param {string} pile @param {Draft} [next] */
  function store(pile, next) {
    replaceDraft(desk, pile, next);
    redraw({});
  }
  const change = (/** @type {Partial<Draft>} */ part) => draft && store(draft.pile, { ...draft, ...part });
  /** The log learns of a pile at once, so that closing asks about it even while this device sleeps. @param {Draft} next @param {Draft} [before] */
  async function begin(next, before) {
    store(before?.pile ?? next.pile, next);
    setCounting(false);
    setError('');
    const { text, reason } = await desk.ask({
      do: 'pile',
      item: id,
      round,
      pile: next.pile,
      state: 'typing',
      count: next.count,
    });
    if (text === undefined) return; // without an answer, typing goes on
    setError(text);
    if (reason !== 'not-saving') store(next.pile, before);
  }
  /** @param {Act} command */
  async function send(command) {
    if (is_sending) return;
    setSending(true);
    const { done, text } = await desk.ask(command);
    setSending(false);
    setError(done ? '' : (text ?? t('no_answer')));
  }
  const setCount = (/** @type {number} */ count) =>
    begin({ pile: randomId(), item: id, round, ...nextPaper([]), ...draft, count }, draft);

  function currentStep() {
    if (is_counting || (!draft && piles.length === 0))
      return <CountForm item={item} count={draft?.count} onCount={setCount} />;
    if (!draft)
      return (
        <ButtonRow list={[{ act: 'new-pile', label: t('pile_another'), icon: 'plus', run: () => setCounting(true) }]} />
      );
    if (draft.at < Math.max(draft.count, draft.papers.length))
      return <PaperForm item={item} draft={draft} change={change} />;
    return <Summary item={item} draft={draft} busy={is_sending} onSend={send} />;
  }
  return (
    <section class="teller stack" data-part="teller" aria-label={t('paper_enter')}>
      <p>
        <b>
          <UserText text={item.title} />
        </b>{' '}
        <span class="soft">{joinFacts(...ruleParts(i18n, item))}</span>
      </p>
      <ErrorText>{error}</ErrorText>
      {currentStep()}
      {draft && !is_counting && !is_sending && (
        <>
          <Review
            groups={groupsOn(state, item)}
            papers={draft.papers}
            onSelect={(at) => change({ at, typed: draft.papers[at] })}
          />
          <ButtonRow
            list={[{ act: 'recount-pile', label: t('pile_recount'), tone: 'quiet', run: () => setCounting(true) }]}
          />
        </>
      )}
      <PileList
        item={item}
        drafts={drafts}
        onSend={send}
        onCorrect={draft ? undefined : (old) => begin({ ...old, pile: randomId() }, old)}
      />
    </section>
  );
}

/** @param {{item: Item, count?: number, onCount: (count: number) => unknown}} props */
function CountForm({ item, count, onCount }) {
  const { t, state } = useDesk(),
    most = pileLimit(item, groupsOn(state, item)),
    form = useRef(/** @type {HTMLFormElement | null} */ (null));
  const [typed, setTyped] = useState(String(count ?? '')),
    [is_wrong, setWrong] = useState(false);
  useLayoutEffect(() => form.current?.querySelector('input')?.focus(), []);
  /** @param {Event} [event] */
  function submit(event) {
    event?.preventDefault();
    const number = wholeNumber(typed);
    if (number >= 1 && number <= most) onCount(number);
    else setWrong(true);
  }
  return (
    <form class="stack" ref={form} onSubmit={submit}>
      <TextField
        name="pile-count"
        class="input input-short"
        label={t('pile_count')}
        hint={t('pile_count_hint')}
        error={is_wrong && t('pile_count_wrong', { most })}
        inputmode="numeric"
        autofocus
        value={typed}
        onChange={setTyped}
      />
      <Note
        class="warning"
        text={!isPaperOnly(item) && t(state.workshop?.admission === 'cards' ? 'pile_cards' : 'pile_twice')}
      />
      <ButtonRow list={[{ act: 'begin-pile', label: t('pile_start'), tone: 'act', run: submit }]} />
    </form>
  );
}

/** @param {{item: Item, draft: Draft, busy: boolean, onSend: (command: Act) => unknown}} props */
function Summary({ item, draft: { pile, round, count, papers }, busy, onSend }) {
  const { t, i18n, state, role } = useDesk(),
    may_add = role === 'facilitator',
    adds_up = papers.length === count,
    heading = useRef(/** @type {HTMLHeadingElement | null} */ (null));
  // The button does not get the focus, or one Enter too many would add the pile.
  useLayoutEffect(() => heading.current?.focus(), []);
  const send = () =>
    onSend({
      do: 'pile',
      item: item.id,
      round,
      pile,
      count,
      state: may_add ? 'added' : 'ready',
      papers: papers.map((paper) => paperToSend(item, groupsOn(state, item), paper)),
    });
  return (
    <div class="stack" data-part="pile-summary">
      <h3 ref={heading} tabindex={-1}>
        {adds_up ? t('pile_done') : t('pile_mismatch', { typed: papers.length, count })}
      </h3>
      <dl class="pile-figures">
        {['collected', 'valid', 'blank', 'spoiled'].map((kind) => (
          <div key={kind}>
            <dt>{t(`pile_${kind}`)}</dt>
            <dd class="paper-number num" data-figure={kind}>
              {i18n.number(kind === 'collected' ? count : papers.filter((paper) => kindOf(paper) === kind).length)}
            </dd>
          </div>
        ))}
      </dl>
      <PileWarnings item={item} count={count} />
      <ButtonRow
        list={[
          {
            act: may_add ? 'add-pile' : 'hand-in-pile',
            label: may_add ? t('pile_add', { n: count }) : t('pile_hand_in'),
            tone: 'act',
            off: !adds_up,
            busy,
            run: send,
          },
        ]}
      />
    </div>
  );
}

/** @param {{groups: import('./marks.js').Groups, papers: Draft['papers'], onSelect: (at: number) => unknown}} props */
function Review({ groups, papers, onSelect }) {
  const { t, i18n } = useDesk();
  if (papers.length === 0) return null;
  /** @param {Draft['papers'][number]} paper */
  const contentOf = (paper) =>
    joinFacts(
      i18n.pick(groups[wholeNumber(paper.group) - 1]?.name).text,
      kindOf(paper) === 'valid'
        ? splitMarks(paper.marks)
            .map((mark) => i18n.number(wholeNumber(mark)))
            .join(' ')
        : t(`pile_${kindOf(paper)}`),
    );
  return (
    <Disclosure act="review-papers" label={t('pile_review')} value={i18n.number(papers.length)}>
      <div class="pile-papers">
        {papers.map((paper, at) => (
          <Button
            key={at}
            act={`paper-${at + 1}`}
            icon="pencil"
            label={i18n.number(at + 1)}
            detail={contentOf(paper)}
            run={() => onSelect(at)}
          />
        ))}
      </div>
    </Disclosure>
  );
}
