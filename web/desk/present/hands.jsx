// Raised hands, for participants without a phone. A number is sent when its field is left, and can be corrected until the close.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { westernDigits } from '../../shared/numbers.js';
import { useDesk } from '../components/context.js';
import { ErrorText, UserText } from '../components/text.jsx';
import { roundOf } from '../state/ui.js';

/** The key of abstentions among the options' ids. */
const ABSTAIN = '';

/** @param {string} typed @returns {number | null} */
const countOf = (typed) =>
  /^\d{0,6}$/u.test(westernDigits(typed.trim())) ? Number(westernDigits(typed.trim())) : null;

/**
 * @typedef {object} Unsaved by option
 * @property {Record<string, string | undefined>} typed
 * @property {Record<string, string>} problems
 * @property {Record<string, {text: string, problem: Promise<string>}>} sent the last attempt to save
 */

/** By round, so that a number which was not saved is still there after a visit to another mode. @type {Map<string, Unsaved>} */
const unsaved_by_round = new Map();

/** @param {Item} item @returns {Unsaved} */
function unsavedOf({ id, round }) {
  const unsaved = unsaved_by_round.get(`${id}/${round}`) ?? { typed: {}, problems: {}, sent: {} };
  unsaved_by_round.set(`${id}/${round}`, unsaved);
  return unsaved;
}

/** @param {{item: Item}} props */
export function Hands({ item }) {
  const { t, i18n, ask, commands, notices } = useDesk(),
    saved = roundOf(item, item.round)?.hands ?? {};
  const unsaved = unsavedOf(item),
    { sent } = unsaved;
  const [typed, setTyped] = useState(unsaved.typed),
    [problems, setProblems] = useState(unsaved.problems);
  Object.assign(unsaved, { typed, problems });
  const list = useRef(/** @type {HTMLOListElement | null} */ (null));
  useLayoutEffect(() => list.current?.querySelector('input')?.focus(), []);
  useLayoutEffect(() => commands.checkBeforeClose(item.id, saveRefused));

  /** A refused number may fit now that another has been corrected. @returns {Promise<boolean>} whether all are saved */
  async function saveRefused() {
    for (const [option, { text, problem }] of Object.entries(sent))
      if ((await problem) && (await send(option, text))) {
        notices.refuse(t('hands_unsaved'));
        return false;
      }
    return true;
  }
  /** @param {string} option @param {string} text @returns {Promise<string>} why it was not saved, or '' */
  async function save(option, text) {
    const count = countOf(text);
    if (count === null) return t('hands_wrong');
    if (count === (saved[option] ?? 0)) return '';
    const choice = option === ABSTAIN ? { mode: 'abstain' } : { option },
      answer = await ask({ do: 'hands', item: item.id, ...choice, count });
    return answer.done ? '' : (answer.text ?? t('no_answer'));
  }
  /** @param {string} option @param {string} text */
  async function send(option, text) {
    sent[option] = { text, problem: save(option, text) };
    const problem = await sent[option].problem;
    setProblems((old) => ({ ...old, [option]: problem }));
    if (!problem) setTyped((old) => (old[option] === text ? { ...old, [option]: undefined } : old));
    return problem;
  }
  /** @param {KeyboardEvent} event @param {number} at */
  function onKeyDown(event, at) {
    const fields = list.current?.querySelectorAll('input') ?? [];
    if (event.key === 'Enter') fields[(at + 1) % fields.length].focus();
    // No number has a use for these, and the large button still says Space.
    if (event.key !== ' ' && event.key !== 'PageDown') return;
    event.preventDefault();
    fields[at].blur();
    commands.run('step');
  }

  return (
    <section class="panel hands stack card" aria-label={t('act_hands')}>
      <p class="small soft">{t('hands_is')}</p>
      <ol class="hands-list" ref={list}>
        {[...(item.options ?? []), { id: ABSTAIN, text: t('hands_abstain') }].map(({ id, text }, at) => (
          <li key={id} data-option={id || undefined}>
            <label>
              <span class="bar-number num">{id !== ABSTAIN && i18n.number(at + 1)}</span>
              <UserText class="hands-words strong" text={text} />
              <input
                class="input input-short num"
                inputmode="numeric"
                autocomplete="off"
                dir="ltr"
                data-field={id === ABSTAIN ? 'abstaining-hands' : `hands-${id}`}
                aria-invalid={!!problems[id] || undefined}
                value={typed[id] ?? (saved[id] ? i18n.number(saved[id]) : '')}
                onInput={({ currentTarget: { value } }) => setTyped((old) => ({ ...old, [id]: value }))}
                onChange={({ currentTarget }) => send(id, currentTarget.value)}
                onKeyDown={(event) => onKeyDown(event, at)}
              />
            </label>
            <span class="small hands-kept" role="status">
              {saved[id] > 0 && typed[id] === undefined && `✓ ${t('hands_kept')}`}
            </span>
          </li>
        ))}
      </ol>
      <ErrorText>{Object.values(problems).find(Boolean)}</ErrorText>
    </section>
  );
}
