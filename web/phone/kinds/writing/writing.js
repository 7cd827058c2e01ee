// Somebody writes for the table: seven short questions for each project, one a screen, in the order in which people talk. Any may stay
// empty, nothing needs to be saved, and another phone can go on at any moment where this one stopped.

import { el, keyed, setAttr, setClass, setShown, setText, setWords } from '../../../shared/dom.js';
import { plainWords } from '../../../shared/text_direction.js';
import { reasonText } from '../../slip.js';
import { said } from './answer_text.js';
import { LETTERS_MAX, createField } from './fields.js';
import { createVotedOnChoice } from './voted_on.js';

export { createOverview } from './overview.js';
export { words } from '#words/costs+phone/writing';

/** @typedef {import('../../../shared/wire.js').Item} Item */

const AT = 'writes'; // which project, and which question of it; after the last one stands the whole sheet
const NEWS_MS = 15_000; // so often whoever writes hears what others wrote for the same table
const SLOW_MS = 4000;

/** @param {import('../../phone.js').Context} context @param {import('../sheets/keeping.js').Keeper} keeper @param {() => void} stop */
export function createWriting(context, keeper, stop) {
  const { i18n, session, refresh, say } = context,
    voted_on = createVotedOnChoice(context, keeper),
    { storage } = session,
    { questions } = keeper;
  let field = /** @type {ReturnType<typeof createField>|null} */ (null),
    field_key = '',
    asked = 0;

  const title = el('h1', { tabindex: -1 }),
    note = el('p', { class: 'soft' }),
    subject = el('p', { class: 'write-subject', dir: 'auto' }),
    limit = el('p', { class: 'small soft', 'data-limit': '', 'aria-live': 'off' }),
    place = el('div', { class: 'later' });
  const button = (/** @type {string} */ action, /** @type {() => void} */ act, look = '') =>
    el('button', { class: `button ${look}`, type: 'button', 'data-action': action, onclick: act });
  const own_label = el('p', { class: 'small' }),
    own_text = el('p', { class: 'lead', dir: 'auto' }),
    other_label = el('p', { class: 'small' }),
    other_text = el('p', { class: 'lead', dir: 'auto' }),
    take = button('take-other', () => settle(true)),
    leave = button('leave-other', () => settle(false)),
    both = el('div', { class: 'both' }, take, leave),
    other = el('div', { class: 'notice stack' }, own_label, own_text, other_label, other_text, both);
  const list = el('ol'),
    projects = el('div', { class: 'stack' }),
    state = el('p', { class: 'small soft', 'data-left': '' }),
    pips = el('span', { class: 'pips', 'aria-hidden': 'true' });
  const back = button('back', () => go(-1), 'button-quiet'),
    next = button('next', () => go(1), 'button-act'),
    done = button('stop', stop, 'button-act'),
    full = el('p', { class: 'hint hint-strong', 'data-full': '', 'aria-hidden': 'true' }),
    foot = el('div', { class: 'dock-inner' }, full, back, next, done),
    progress = el('div', { class: 'write-progress' }, pips, state);
  const root = el(
    'div',
    { class: 'writing' },
    subject,
    title,
    note,
    place,
    limit,
    voted_on.root,
    progress,
    other,
    list,
    projects,
  );
  root.append(el('div', { class: 'dock' }, foot));

  /** Whoever comes goes on at the first question that nobody has answered, of the last project. @returns {[number, number]} */
  function at() {
    const kept = storage.get(AT);
    if (Array.isArray(kept)) return /** @type {[number, number]} */ (kept);
    const project = Math.max(0, keeper.projects.length - 1),
      open = questions.findIndex((name) => !keeper.projects[project]?.[name]);
    return [project, open < 0 ? questions.length : open];
  }

  /** @param {number} project @param {number} step */
  function turn(project, step) {
    storage.set(AT, [project, step]);
    keeper.handIn();
    refresh();
    scrollTo(0, 0);
    // With large text and the keyboard open, the project's title alone can fill the screen.
    if (title.getBoundingClientRect().bottom > foot.getBoundingClientRect().top) title.scrollIntoView();
    (field?.focus ?? (() => title.focus({ preventScroll: true })))();
    say(title.textContent ?? '');
  }

  /** What is typed there cannot be saved. */
  const invalidInput = () => /** @type {HTMLElement | null} */ (place.querySelector('[aria-invalid]'));

  /** @param {number} by */
  function go(by) {
    const [project, step] = at(),
      invalid = invalidInput();
    if (by > 0 && invalid) return invalid.focus();
    return turn(project, Math.max(0, step + by));
  }

  /** @param {string} text */
  function type(text) {
    const [project, step] = at();
    storage.set(AT, [project, step]); // the first letter does not lead on to the next open question
    keeper.write(project, questions[step], text);
    refresh();
  }

  /** Where somebody else wrote too: here, or else anywhere, since whoever was without a link has gone on by the time it is known. */
  function met() {
    const all = keeper.sheets.flatMap((_, project) => questions.map((__, step) => [project, step]));
    return [at(), ...all].find(([project, step]) => keeper.other(project, questions[step])) ?? at();
  }

  /** This phone's unsent text, under the newer one. @param {Item} item */
  function showOther(item) {
    const [project, step] = met(),
      name = questions[step],
      beside = keeper.other(project, name),
      own = keeper.projects[project]?.[name];
    setShown(other, !!beside);
    if (!beside) return;
    for (const part of [own_label, own_text]) setShown(part, `${project} ${name}` !== field_key);
    setText(own_label, i18n.t(`write_${name}`));
    setWords(own_text, plainWords(own ? said(i18n, item, name, own) : i18n.t('write_open')));
    setText(other_label, i18n.t('write_unsent'));
    setWords(other_text, plainWords(said(i18n, item, name, beside)));
    setText(take, i18n.t('write_take'));
    setText(leave, i18n.t('write_leave'));
  }

  /** @param {boolean} takes */
  function settle(takes) {
    const [project, step] = met();
    keeper.settle(project, questions[step], takes);
    refresh();
  }

  /** Which project a question is about, and how much more can be typed. @param {number} project @param {import('../sheets/keeping.js').Question|undefined} name */
  function showContext(project, name) {
    const what = keeper.projects[project]?.what ?? '',
      is_text = field?.root instanceof HTMLTextAreaElement,
      is_hidden = !!name && keeper.isHidden(project, name),
      left = LETTERS_MAX - ((name && keeper.sheets[project]?.[name]?.length) || 0);
    setWords(subject, plainWords(what));
    setShown(subject, !!what && !!name && name !== 'what');
    setAttr(place, 'inert', is_hidden ? '' : null);
    setShown(limit, is_text || is_hidden);
    setAttr(limit, 'aria-live', left > 0 ? 'off' : 'polite');
    // With large text and the keyboard open, only the bottom bar is sure to be in view.
    setShown(full, is_text && !is_hidden && left <= 0);
    setText(full, i18n.t('write_left', { n: 0 }));
    if (is_hidden) setText(limit, i18n.t('write_hidden'));
    else setText(limit, left > 0 ? i18n.t('write_left', { n: left }) : i18n.t('write_full', { n: LETTERS_MAX }));
  }

  /** How safe it is: on this phone at once, with the others soon. @param {number} local */
  function safety(local) {
    const { pending, refusal } = keeper.standing;
    if (refusal && !refusal.mine) return reasonText(i18n, refusal);
    if (pending && local - pending.at > SLOW_MS) return i18n.t('write_waits');
    return pending || keeper.unsent ? i18n.t('write_kept') : keeper.projects.length ? i18n.t('write_in') : '';
  }

  /** @param {Item} item @param {number} project */
  function showSheet(item, project) {
    const { length } = keeper.projects,
      more = length > 0 && length < (item.params?.each ?? 3);
    keyed(
      list,
      questions,
      String,
      (name) =>
        el(
          'li',
          null,
          el(
            'button',
            {
              class: 'answer',
              type: 'button',
              'data-answer': name,
              onclick: () => turn(at()[0], questions.indexOf(name)),
            },
            el('span', { class: 'small soft' }),
            el('bdi', { dir: 'auto' }),
          ),
        ),
      (row, name) => {
        const [label, answer] = /** @type {Element} */ (row.firstElementChild).children,
          text = keeper.projects[project]?.[name];
        setText(label, i18n.t(`write_${name}`));
        setWords(answer, plainWords(text ? said(i18n, item, name, text) : i18n.t('write_open')));
        setClass(answer, 'soft', !text);
      },
    );
    keyed(
      projects,
      Array.from({ length: length + Number(more) }, (_, i) => i).filter((i) => i !== project),
      String,
      (i) => button('project', () => turn(i, i < keeper.projects.length ? questions.length : 0)),
      (node, i) => {
        setAttr(node, 'data-project', i + 1);
        setText(node, i < length ? i18n.t('write_sheet', { n: i + 1 }) : i18n.t('write_more'));
      },
    );
  }

  return {
    root,
    /** @param {Item} item @param {{now: number, local: number}} clock */
    update(item, { now, local }) {
      if (local - asked > NEWS_MS && !keeper.standing.pending) {
        asked = local;
        session.greet();
      }
      const [project, step] = at(),
        name = questions[step];
      setText(title, name ? i18n.t(`write_${name}`) : i18n.t('write_sheet', { n: project + 1 }));
      setText(note, i18n.t('write_named'));
      setShown(note, name === 'lead');
      voted_on.update(item, project, name === 'what');
      if (`${project} ${name}` !== field_key) {
        field = name ? createField(i18n, item, name, { now, type, next: () => go(1) }) : null;
        place.replaceChildren(...(field ? [field.root] : []));
        field_key = `${project} ${name}`;
      }
      field?.update(keeper.sheets[project]?.[name] ?? '', title.textContent ?? '');
      showContext(project, name);
      showOther(item);
      for (const part of [list, projects, done]) setShown(part, !name);
      if (!name) showSheet(item, project);
      keyed(
        pips,
        questions,
        String,
        () => el('i'),
        (pip, one, i) => {
          setAttr(pip, 'data-filled', !!keeper.projects[project]?.[one]);
          setAttr(pip, 'data-now', i === step);
        },
      );
      setText(state, invalidInput() ? '' : safety(local));
      setText(back, i18n.t('write_back'));
      setText(next, i18n.t('write_next'));
      setText(done, i18n.t('write_done'));
      setShown(next, !!name);
      setShown(back, step > 0);
    },
  };
}
