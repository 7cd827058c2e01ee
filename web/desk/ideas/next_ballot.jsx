// "What goes on the ballot?": the outcome of a vote as options to tick and reword, and the vote that takes them.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { categoriesOf } from '../../shared/categories.js';
import { isByTables } from '../../shared/projects.js';
import { ruleParts } from '../../shared/rules.js';
import { secrecyOf } from '../../shared/secrecy.js';
import { Button, ButtonRow } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Checkbox, Disclosure, SelectField, TextField } from '../components/fields.jsx';
import { joinFacts, wholeNumber } from '../components/format.js';
import { useFocusInvalid } from '../components/hooks.js';
import { ErrorText, Note, Status, TextList, UserText } from '../components/text.jsx';
import { FAMILIES, hasOptions, kindOf } from '../editor/catalogue.js';
import { wrongWords } from '../editor/mistakes.js';
import { displayOf } from '../editor/result_display.js';
import { repeatAmong } from '../paste/spelling.js';
import { isCarrying } from '../state/ui.js';
import { underMeeting } from '../meeting/rules.js';
import {
  TIE_BREAK_ONLY,
  addedPlaces,
  ballotOf,
  ballotsFor,
  changesIn,
  mayAddPlaces,
  reworded,
  rowsOf,
  seatsFor,
  tieBreakOf,
} from './carry.js';
import { changeSentences } from './change_text.js';
import { updateMethod } from './item_update.js';
import { outcomesOf } from './outcomes.js';
import { tiedIn } from './runoff.js';

/** @typedef {import('./carry.js').Carry} Choices what the facilitator has chosen so far */
/** @typedef {import('./carry.js').Row} Row */

/** Renders nothing unless this is the current step. */
export function NextBallot() {
  const { state, ui } = useDesk();
  if (!ui.carry || !isCarrying(state, ui)) return null;
  const Form = ui.carry.runoff === undefined ? NextBallotForm : RunoffForm;
  return <Form key={ui.carry.item} choices={ui.carry} />;
}

/** The form's frame, whose heading takes the focus. @param {{title: string, tried: number, children: Children}} props */
function Frame({ title, tried, children }) {
  const { commands } = useDesk(),
    form = useFocusInvalid(tried),
    heading = useRef(/** @type {HTMLHeadingElement | null} */ (null));
  useLayoutEffect(() => heading.current?.focus(), []);
  return (
    <section
      class="next-ballot field-stack"
      ref={form}
      aria-labelledby="next-ballot-title"
      onKeyDown={({ key }) => key === 'Escape' && commands.passCarry()}
    >
      <h3 id="next-ballot-title" tabindex={-1} ref={heading}>
        {title}
      </h3>
      {children}
    </section>
  );
}

/** @param {{choices: Choices}} props */
function RunoffForm({ choices }) {
  const { t, i18n, state, commands } = useDesk(),
    { what, wrong } = ballotOf(state, choices, '', i18n.pick),
    [typed, setTyped] = useState(/** @type {string | null} */ (null));
  return (
    <Frame title={t('carry_again')} tried={choices.tried}>
      <TextField
        name="carry-question"
        label={t('question')}
        aria-invalid={choices.tried > 0 && wrong.length > 0}
        value={typed ?? i18n.pick(choices.runoff).text}
        onChange={(runoff) => {
          setTyped(runoff);
          commands.sayCarry({ runoff });
        }}
      />
      <TextList as="ol" class="next-ballot-existing" texts={what.options.map(({ text = '' }) => text)} />
      <p>{t('runoff_about', { n: what.params.seats ?? 1 })}</p>
      <Rules vote={/** @type {any} */ (what)} />
      <ButtonRow
        list={[{ act: 'carry-back', label: t('runoff_back'), run: () => commands.sayCarry({ runoff: undefined }) }]}
      />
    </Frame>
  );
}

/** @param {{vote: Item}} props */
function Rules({ vote: own }) {
  const { t, i18n, state } = useDesk(),
    vote = underMeeting(own, state.workshop);
  const rules = [
    t(`secrecy_${secrecyOf(vote)}`),
    t(
      { hidden: 'display_hidden', at_close: 'results_at_close', live: 'display_live' }[displayOf(vote, state.workshop)],
    ),
    ...ruleParts(i18n, { method: vote.method, form: kindOf(vote.method ?? ''), params: vote.params }),
  ];
  return <Note data-part="carry-rules" text={`${t('carry_rules')} ${rules.join(' · ')}`} />;
}

/** What differs, and what an update does with what people have submitted. @param {{choices: Choices}} props */
function Differences({ choices }) {
  const { t, i18n, state } = useDesk(),
    target = state.items[choices.into],
    changes = changesIn(state, choices);
  if (!changes) return null;
  const method = updateMethod(state, target);
  return (
    <div class="warning stack gap-1" data-part="differences">
      {changeSentences(i18n, target, changes).map((text) => (
        <p key={text}>{text}</p>
      ))}
      {method !== 'replace' && <p class="next-ballot-effect">{t(`update_about_${method}`)}</p>}
    </div>
  );
}

/** @param {{choices: Choices}} props */
function NextBallotForm({ choices }) {
  const desk = useDesk(),
    { t, state, i18n, commands } = desk;
  const source = state.items[choices.item],
    target = state.items[choices.into],
    { left_out = [] } = choices;
  const { rows } = rowsOf(state, choices, i18n.pick),
    { what, wrong } = ballotOf(state, choices, '', i18n.pick),
    { places } = outcomesOf(state, source, choices.round, left_out);
  const mistake = choices.tried ? wrong[0] : undefined,
    tied = rows.filter(({ is }) => is === 'tied'),
    left_over = rows.filter(({ count, topic, is, ticked }) => count !== undefined && !topic && is === 'out' && !ticked),
    existing = (target?.options ?? []).filter(
      ({ id, text }) => !rows.some(({ own }) => own.includes(id)) && what.options.some((one) => one.text === text),
    );
  const repeated = repeatAmong(
    rows.filter(({ ticked }) => ticked),
    ({ text }) => i18n.pick(text).text,
  );
  const only_settles = choices.into === TIE_BREAK_ONLY,
    settles = only_settles || tiedIn(state, source).length > 0,
    /** @type {[string, string][]} */
    nowhere = settles ? [[TIE_BREAK_ONLY, t('carry_nowhere')]] : [];
  const listed = settles ? [...tied, ...rows.filter(({ is }) => !only_settles && is !== 'tied')] : rows;
  const title =
    choices.updating && !settles
      ? t('update_title', { title: i18n.pick(target?.title).text })
      : t(settles ? 'act_settle_tie' : isByTables(target) ? 'carry_title_tables' : 'carry_title');

  // These read `desk.ui` again, because several changes can come before the next render.
  /** @param {Row[]} marked @param {Choices['marks'][string]} change */
  function mark(marked, change) {
    const marks = { ...desk.ui.carry?.marks };
    for (const { id } of marked) marks[id] = { ...marks[id], ...change };
    commands.sayCarry({ marks });
  }
  /** @param {string} id @param {boolean} offered */
  function offerCategory(id, offered) {
    const others = (desk.ui.carry?.left_out ?? []).filter((other) => other !== id);
    commands.sayCarry({ left_out: offered ? others : [...others, id] });
  }
  /** @param {Item} ballot @returns {[string, string]} */
  function ballotOption({ id, title, carries }) {
    const { text } = i18n.pick(title);
    return [id, carries === source.id ? t('carry_waits', { title: text }) : text];
  }
  /** Its number on the ballot, or that of its table. @param {Row} row */
  function numberOf({ options: [first] }) {
    const at = what.options.findIndex(({ from = [] }) =>
      from.some(({ item, options }) => item === source.id && options[0] === first),
    );
    return (isByTables(target) && Number(what.options[at]?.id)) || at + 1;
  }

  const target_fields = (
    <div class="next-ballot-target row" hidden={choices.updating && !ballotsFor(state, source).includes(target)}>
      <SelectField
        name="carry-into"
        label={t('carry_into')}
        value={choices.into}
        onChange={(into) => commands.sayCarry({ into, updating: !!changesIn(state, { ...choices, into }) })}
        options={[...ballotsFor(state, source).map(ballotOption), ['', t('carry_fresh')], ...nowhere]}
      />
      {!target && !only_settles && (
        <NewVoteFields choices={choices} vote={/** @type {any} */ (what)} invalid={mistake?.at} />
      )}
    </div>
  );
  const chosen = tieBreakOf(state, choices, i18n.pick),
    added = chosen ? addedPlaces(state, choices, chosen) : 0;
  function adoptAll() {
    mark(tied, { ticked: true });
    void commands.takeCarry();
  }

  return (
    <Frame title={title} tried={choices.tried}>
      <Differences choices={choices} />
      {!only_settles && target_fields}
      {categoriesOf(source).length > 0 && (
        <div class="row check-row" role="group" aria-label={t('field_categories')}>
          {categoriesOf(source).map(({ id, name }) => (
            <Checkbox
              key={id}
              data-category={id}
              label={<UserText text={name} />}
              checked={!left_out.includes(id)}
              onChange={(offered) => offerCategory(id, offered)}
            />
          ))}
        </div>
      )}
      <Note
        class="warning"
        role="alert"
        data-warning="equal-options"
        text={repeated && t('carry_equal', { title: i18n.pick(repeated.first.text).text })}
      />
      <ErrorText>{mistake && wrongWords(i18n, choices.method, mistake)}</ErrorText>
      {places > 0 && (
        <div
          class="warning row next-ballot-tie"
          role="group"
          aria-label={t('tie')}
          aria-invalid={mistake?.at === 'tied' || undefined}
          data-field="carry-tied"
          tabindex={-1}
        >
          <p>{t('carry_asks', { tied: tied.length, places })}</p>
          <ButtonRow
            list={[
              tiedIn(state, source).length > 0 && {
                act: 'carry-again',
                label: t('carry_again'),
                tone: 'act',
                run: commands.beginRunoff,
              },
              only_settles &&
                mayAddPlaces(source) && {
                  act: 'adopt-all',
                  label: t(tied.length === 2 ? 'adopt_both' : 'adopt_all'),
                  run: adoptAll,
                },
              !only_settles && { act: 'carry-none', label: t('carry_none'), run: () => mark(tied, { ticked: false }) },
              !only_settles && { act: 'carry-all', label: t('carry_all'), run: () => mark(tied, { ticked: true }) },
            ]}
          />
        </div>
      )}
      {rows.some(({ count, is }) => count !== undefined && is === 'out') && (
        <div class="row" data-part="carry-unsorted">
          <Status
            class="strong"
            text={t('carry_unsorted', { count: left_over.reduce((all, { count = 0 }) => all + count, 0) })}
          />
          <ButtonRow
            list={[
              {
                act: 'carry-all',
                label: t('carry_unsorted_all'),
                off: left_over.length === 0,
                run: () => mark(left_over, { ticked: true }),
              },
              { act: 'carry-sort', label: t('act_sort'), run: () => desk.sorting.open(source, choices.round) },
            ]}
          />
        </div>
      )}
      {chosen && (
        <Status
          data-part="carry-tie-break"
          text={t(added > 0 ? 'carry_adds_places' : 'carry_tie_break', { count: added })}
        />
      )}
      {existing.length > 0 && (
        <Disclosure label={t('carry_there', { n: existing.length })}>
          <TextList as="ol" class="next-ballot-existing" texts={existing.map(({ text }) => text)} />
        </Disclosure>
      )}
      <ol>
        {listed.map((row) => (
          <OptionRow
            key={row.id}
            row={row}
            number={numberOf(row)}
            invalid={mistake?.at === row.id}
            doubles={isByTables(target)}
            has_topics={rows.some(({ topic }) => topic)}
            onChange={(change) => mark([row], change)}
          />
        ))}
      </ol>
      {chosen && source.role === 'election' && (
        <TextField
          name="tie-method"
          label={t('carry_tie_method')}
          hint={t('carry_tie_method_hint')}
          maxLength={200}
          value={choices.tie_method ?? ''}
          onChange={(tie_method) => commands.sayCarry({ tie_method })}
        />
      )}
      {only_settles && <Disclosure label={t('more_steps')}>{target_fields}</Disclosure>}
    </Frame>
  );
}

/** The vote that is made on the spot. @param {{choices: Choices, vote: Item, invalid?: string}} props */
function NewVoteFields({ choices, vote, invalid }) {
  const { t, i18n, commands } = useDesk();
  const [seats, setSeats] = useState(/** @type {string | null} */ (null)); // while they are being typed
  const form = kindOf(choices.method);
  return (
    <>
      <TextField
        name="carry-question"
        label={t('question')}
        aria-invalid={invalid === 'question'}
        value={i18n.pick(choices.title).text}
        onChange={(title) => commands.sayCarry({ title })}
      />
      <SelectField
        name="carry-method"
        label={t('carry_kind')}
        value={choices.method}
        onChange={(method) => commands.sayCarry({ method })}
        options={FAMILIES.filter(({ kinds }) => kinds.some(hasOptions)).map(({ family, kinds }) => [
          t(`family_${family}`),
          kinds.filter(hasOptions).map(({ method }) => [method, t(`name_${method}`)]),
        ])}
      />
      {form.fields.some(({ name }) => name === 'seats') && (
        <TextField
          name="carry-seats"
          label={t('field_seats')}
          inputmode="numeric"
          dir="ltr"
          aria-invalid={invalid === 'seats'}
          value={
            seats ??
            (Number.isNaN(choices.seats) ? '' : i18n.number(choices.seats ?? seatsFor(vote.options?.length ?? 0)))
          }
          onBlur={() => setSeats(null)}
          onChange={(typed) => {
            setSeats(typed);
            commands.sayCarry({ seats: typed.trim() === '' ? null : wholeNumber(typed) });
          }}
        />
      )}
      <Rules vote={vote} />
    </>
  );
}

/**
 * @param {{row: Row, number: number, invalid: boolean, doubles: boolean, has_topics: boolean, onChange: (change: Choices['marks'][string]) => void}} props
 *   `doubles`: it can be given to two working groups
 */
function OptionRow({ row, number, invalid, doubles, has_topics, onChange }) {
  const { t, i18n, ui } = useDesk();
  const [typed, setTyped] = useState(/** @type {string | null} */ (null)); // the row's own text is trimmed
  const text = typed ?? i18n.pick(row.text).text;
  const facts = [
    row.count !== undefined && !ui.hidden && t(row.topic ? 'ideas' : 'responses', { n: row.count }),
    row.count === undefined && row.is === 'in' && t(row.proposed ? 'is_proposed' : 'is_adopted'),
    row.proposed && row.is === 'out' && t('topic_not_adopted'),
    row.is === 'tied' && t('tie'),
    row.count !== undefined && !row.topic && (has_topics || row.is === 'out') && t('board_unsorted'),
    row.locked && t('has_projects'),
  ];
  return (
    <li
      class="next-ballot-row"
      data-option={row.id}
      data-ticked={row.ticked || undefined}
      data-asked={row.asked || undefined}
    >
      <Checkbox
        act="carry-tick"
        label=""
        aria-label={text}
        checked={row.locked && row.is === 'tied' ? ui.carry?.marks[row.id]?.ticked === true : row.ticked}
        disabled={row.locked && row.is !== 'tied'}
        onChange={(ticked) => onChange({ ticked })}
      />
      <span class="next-ballot-number num" aria-hidden="true">
        {row.ticked && number > 0 && i18n.number(number)}
      </span>
      <span class="next-ballot-text" data-text={text}>
        <textarea
          rows={1}
          dir="auto"
          aria-label={t('carry_words')}
          aria-invalid={invalid}
          data-field={`carry-${row.id}`}
          value={text}
          onKeyDown={(event) => event.key === 'Enter' && !event.isComposing && event.preventDefault()}
          onBlur={() => setTyped(null)}
          onInput={({ currentTarget: { value } }) => {
            setTyped(value);
            onChange({ text: reworded(row, value, i18n.pick), ticked: true });
          }}
        />
        {(row.proposed || row.categorised) && row.option.detail && (
          <UserText class="small soft" text={row.option.detail} />
        )}
      </span>
      {doubles && row.ticked && row.own.length === 0 && (
        <Button
          act="carry-twice"
          label={t('carry_twice')}
          tone="quiet"
          on={row.twice}
          run={() => onChange({ twice: !row.twice })}
        />
      )}
      <span class="small next-ballot-facts">{joinFacts(...facts)}</span>
    </li>
  );
}
