// The fields for one paper of a pile.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { ButtonRow } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { TextField } from '../components/fields.jsx';
import { wholeNumber } from '../components/format.js';
import { UserText } from '../components/text.jsx';
import { faultOf, groupFault, marksByOption, splitMarks } from './marks.js';
import { groupsOn } from './rounds.js';

/** @typedef {import('./drafts.js').Draft} Draft */
/** @typedef {import('./marks.js').TypedPaper} TypedPaper */

/** @param {TypedPaper[]} papers that were saved @returns {Pick<Draft, 'papers' | 'at' | 'typed'>} */
export const nextPaper = (papers) => ({ papers, at: papers.length, typed: { group: '', marks: '' } });

/** @param {{item: Item, draft: Draft, change: (part: Partial<Draft>) => void}} props */
export function PaperForm({ item, draft: { papers, at, count, typed }, change }) {
  const { t, i18n, state } = useDesk(),
    groups = groupsOn(state, item),
    root = useRef(/** @type {HTMLDivElement | null} */ (null));
  const [fault, setFault] = useState(/** @type {import('./marks.js').Fault | null} */ (null));
  const focus = (/** @type {string} */ selector) =>
    /** @type {HTMLElement | null | undefined} */ (root.current?.querySelector(selector))?.focus();
  useLayoutEffect(() => {
    setFault(null);
    focus('input');
  }, [at]);
  // A teller looks at the papers. The next paper's keys must not run into this one, so the fields lose the focus.
  useLayoutEffect(() => void (fault && focus('[data-part="paper-fault"]')), [fault]);

  /** @param {Partial<TypedPaper>} part */
  function type(part) {
    setFault(null);
    change({ typed: { ...typed, ...part } });
  }
  /** @param {Partial<TypedPaper>} [part] */
  function save(part) {
    const paper = { ...typed, spoiled: false, ...part },
      found = faultOf(item, groups, paper);
    setFault(found);
    if (!found) change(nextPaper([...papers.slice(0, at), paper, ...papers.slice(at + 1)]));
  }
  function leaveGroup() {
    setFault(groupFault(groups, typed.group));
    focus('[data-field="paper-marks"]');
  }
  const correct = () =>
    focus(fault?.kind === 'group' || fault?.kind === 'share' ? 'input' : '[data-field="paper-marks"]');
  /** @param {() => void} run */
  const field = (run) => ({
    dir: 'ltr',
    inputmode: 'decimal',
    enterkeyhint: 'enter',
    onKeyDown(/** @type {KeyboardEvent} */ event) {
      if (event.key !== 'Enter') return;
      event.preventDefault();
      if (!event.repeat) run();
    },
  });
  const group = typed.group.trim() || '0';

  return (
    <div class="paper-form" ref={root} data-paper={at + 1}>
      <div class="stack">
        <h3 class="paper-number" aria-live="polite">
          {t('pile_paper', { at: at + 1, count })}
        </h3>
        {fault && (
          <p
            class="warning"
            role="alert"
            tabindex={-1}
            data-part="paper-fault"
            data-fault={fault.kind}
            onKeyDown={({ key }) => key === 'Backspace' && correct()}
          >
            <b>{t(`pile_fault_${fault.kind}`, fault.values)}</b> {t('pile_stopped')}
          </p>
        )}
        {groups.length > 0 && (
          <TextField
            name="paper-group"
            label={t('pile_group')}
            value={typed.group}
            onChange={(text) => type({ group: text })}
            autofocus
            {...field(leaveGroup)}
            hint={[t('pile_no_group'), ...groups.map(({ name }) => i18n.pick(name).text)].map((name, number) => (
              <span key={number} class="paper-group" data-marked={wholeNumber(typed.group) === number || undefined}>
                <b>{i18n.number(number)}</b> <bdi>{name}</bdi>
              </span>
            ))}
          />
        )}
        <TextField
          name="paper-marks"
          label={t(item.form?.ballot === 'dots' ? 'pile_marks_dots' : 'pile_marks')}
          hint={t('pile_marks_hint', { at: at + 1 })}
          value={typed.marks}
          onChange={(marks) => type({ marks })}
          autofocus
          {...field(() => save())}
        />
        <ButtonRow
          list={[
            fault
              ? { act: 'paper-correct', label: t('pile_correct'), run: correct }
              : { act: 'paper-save', label: t('pile_save'), tone: 'act', run: () => save() },
            { act: 'paper-spoiled', label: t('pile_spoiled'), run: () => save({ group, spoiled: true }) },
            { act: 'paper-blank', label: t('pile_blank'), run: () => save({ group, marks: '0' }) },
            at < papers.length && {
              act: 'paper-cancel',
              label: t('cancel'),
              tone: 'quiet',
              run: () => change(nextPaper(papers)),
            },
            at < papers.length && {
              act: 'paper-remove',
              label: t('pile_remove'),
              tone: 'quiet',
              run: () => change(nextPaper(papers.filter((_, other) => other !== at))),
            },
          ]}
        />
      </div>
      <MarkedOptions item={item} marks={typed.marks} onChange={(marks) => type({ marks })} />
    </div>
  );
}

/** Shows what the typed numbers mean. Its buttons are for touch screens. @param {{item: Item, marks: string, onChange: (marks: string) => void}} props */
function MarkedOptions({ item, marks, onChange }) {
  const { t, i18n } = useDesk(),
    all = splitMarks(marks),
    given = marksByOption(item, marks);
  /** @param {number} number */
  function removeMark(number) {
    const last = all.map(wholeNumber).lastIndexOf(number);
    onChange(all.filter((_, at) => at !== last).join(' '));
  }
  return (
    <ol class="paper-options">
      {item.options?.map(({ id, text }, at) => (
        <li key={id} data-option={id} data-marked={given[at] > 0 || undefined}>
          <b class="num">{i18n.number(at + 1)}</b>
          <span>
            <UserText text={text} />
          </span>
          <button
            type="button"
            tabindex={-1}
            aria-label={t('pile_less', { option: i18n.pick(text).text })}
            disabled={given[at] === 0}
            onClick={() => removeMark(at + 1)}
          >
            −
          </button>
          <b class="num">{given[at] > 0 && i18n.number(given[at])}</b>
          <button
            type="button"
            tabindex={-1}
            aria-label={t('pile_more', { option: i18n.pick(text).text })}
            onClick={() => onChange([...all, at + 1].join(' '))}
          >
            +
          </button>
        </li>
      ))}
    </ol>
  );
}
