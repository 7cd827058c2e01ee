// "What goes on the ballot?" in the middle of the desk: the outcome of a vote as options to tick and reword, and the vote that takes them.

import { Legacy } from '../components/legacy.jsx';
import { categoriesOf } from '../../shared/categories.js';
import { el, keyed, setAttr, setShown, setText, setWords } from '../../shared/dom.js';
import { westernDigits } from '../../shared/numbers.js';
import { isByTables } from '../../shared/projects.js';
import { ruleParts } from '../../shared/rules.js';
import { secrecyOf } from '../../shared/secrecy.js';
import { FAMILIES, hasOptions, kindOf } from '../editor/catalogue.js';
import { ballotOf, ballotsFor, reworded, rowsOf, runOff, seatsFor, tieBreakOf } from './carry.js';
import { wrongWords } from '../editor/mistakes.js';
import { isCarrying } from '../state/ui.js';

/** @typedef {import('./carry.js').Carry} Carry */
/** @typedef {import('./carry.js').Row} Row */

/** @param {import('../state/context.js').Desk} desk @returns {import('../state/context.js').Part} */
export function createCarryView(desk) {
  const { i18n } = desk;
  const heading = el('h3', { class: 'carry-title', tabindex: -1 });
  const into = el('select', {
    class: 'input',
    id: 'carry-into',
    'data-field': 'carry-into',
    onchange: () => desk.commands.sayCarry({ into: into.value }),
  });
  const title = el('input', {
    class: 'input',
    id: 'carry-question',
    dir: 'auto',
    autocomplete: 'off',
    'data-field': 'carry-question',
    oninput: () => desk.commands.sayCarry({ title: title.value }),
  });
  const method = el(
    'select',
    {
      class: 'input',
      id: 'carry-method',
      'data-field': 'carry-method',
      onchange: () => desk.commands.sayCarry({ method: method.value }),
    },
    ...FAMILIES.filter(({ kinds }) => kinds.some(hasOptions)).map(({ family, kinds }) =>
      el(
        'optgroup',
        { label: i18n.t(`family_${family}`) },
        ...kinds.filter(hasOptions).map((kind) => el('option', { value: kind.method }, i18n.t(`kind_${kind.method}`))),
      ),
    ),
  );
  const seats = el('input', {
    class: 'input input-number num',
    id: 'carry-seats',
    inputmode: 'numeric',
    autocomplete: 'off',
    dir: 'ltr',
    size: 3,
    'data-field': 'carry-seats',
    oninput: () => {
      const digits = westernDigits(seats.value.trim());
      desk.commands.sayCarry({ seats: digits === '' ? null : /^\d{1,6}$/u.test(digits) ? Number(digits) : Number.NaN });
    },
  });
  const field = (/** @type {HTMLElement} */ input, /** @type {string} */ label) =>
    el('div', { class: 'field' }, el('label', { for: input.id }, i18n.t(label)), input);
  const seats_field = field(seats, 'field_seats'),
    fresh = el('div', { class: 'carry-fresh' }, field(title, 'question'), field(method, 'carry_kind'), seats_field);
  const rules = el('p', { class: 'small soft', 'data-part': 'carry-rules' });
  const asks = el('p'),
    answer = (/** @type {string} */ act, /** @type {string} */ label, /** @type {boolean} */ ticked) =>
      el(
        'button',
        { type: 'button', class: 'button', 'data-act': act, onclick: () => sayOfAsked(ticked) },
        i18n.t(label),
      ),
    again = el(
      'button',
      {
        type: 'button',
        class: 'button',
        'data-act': 'carry-again',
        onclick: () => {
          if (desk.ui.carry) desk.commands.sayCarry(runOff(desk.state, desk.ui.carry, i18n.pick));
        },
      },
      i18n.t('carry_again'),
    ),
    asking = el(
      'div',
      { class: 'carry-asks', role: 'group', 'aria-label': i18n.t('tie'), 'data-field': 'carry-tied', tabindex: -1 },
      asks,
      el(
        'div',
        { class: 'row' },
        again,
        answer('carry-none', 'carry_none', false),
        answer('carry-all', 'carry_all', true),
      ),
    );
  const tie_break = el('p', { class: 'small soft', role: 'status', 'data-part': 'carry-tie-break' });
  const there = el('summary'),
    there_list = el('ol', { class: 'carry-there' }),
    there_part = el('details', { class: 'rule-more' }, there, there_list);
  const categories = el('div', {
    class: 'row carry-categories',
    role: 'group',
    'aria-label': i18n.t('field_categories'),
  });
  const list = el('ol', { class: 'carry-rows' }),
    wrong = el('p', { class: 'wrong', role: 'alert' });
  const root = el(
    'section',
    { class: 'carry panel', hidden: true },
    heading,
    el('div', { class: 'carry-into' }, el('label', { for: into.id }, i18n.t('carry_into')), into),
    fresh,
    rules,
    categories,
    wrong,
    asking,
    tie_break,
    there_part,
    list,
  );
  root.addEventListener('keydown', (event) => {
    if (event.key === 'Escape') desk.commands.passCarry();
  });
  let shown = false,
    tried = 0;

  /** @param {string} id @param {Carry['marks'][string]} mark */
  function mark(id, mark) {
    const marks = desk.ui.carry?.marks ?? {};
    desk.commands.sayCarry({ marks: { ...marks, [id]: { ...marks[id], ...mark } } });
  }

  /** @param {boolean} ticked */
  function sayOfAsked(ticked) {
    const { carry } = desk.ui;
    if (!carry) return;
    const asked = rowsOf(desk.state, carry, i18n.pick).rows.filter((row) => row.asked);
    desk.commands.sayCarry({
      marks: { ...carry.marks, ...Object.fromEntries(asked.map(({ id }) => [id, { ticked }])) },
    });
  }

  function update() {
    const { state, ui } = desk,
      { carry } = ui;
    const is_on = carry !== null && isCarrying(state, ui);
    setShown(root, is_on);
    if (is_on) draw(carry);
    if (is_on && !shown) heading.focus();
    shown = is_on;
  }

  /** @param {Carry} carry */
  function draw(carry) {
    const { state } = desk,
      item = state.items[carry.item],
      { rows, places } = rowsOf(state, carry, i18n.pick),
      { what, wrong: mistakes } = ballotOf(state, carry, '', i18n.pick);
    drawInto(carry, ballotsFor(state, item));
    const target = state.items[carry.into];
    setText(heading, i18n.t(isByTables(target) ? 'carry_title_tables' : 'carry_title'));
    setAttr(root, 'aria-label', heading.textContent);
    setShown(fresh, !target);
    const vote = /** @type {import('../../shared/wire.js').Item} */ (/** @type {unknown} */ (what));
    setShown(rules, !target);
    setText(rules, target ? '' : `${i18n.t('carry_rules')} ${rulesOf(vote).join(' · ')}`);
    if (document.activeElement !== title) title.value = i18n.pick(carry.title).text;
    method.value = carry.method;
    setShown(
      seats_field,
      kindOf(carry.method).fields.some(({ name }) => name === 'seats'),
    );
    if (document.activeElement !== seats) seats.value = i18n.number(carry.seats ?? seatsFor(what.options.length));
    setShown(asking, places > 0);
    setShown(again, item.form?.ballot !== 'texts'); // ideas are not yet options
    const tied = rows.filter((row) => row.asked).length;
    setText(asks, places > 0 ? i18n.t('carry_asks', { tied, places }) : '');
    const breaks_tie = tieBreakOf(state, carry, i18n.pick) !== null;
    setShown(tie_break, breaks_tie);
    setText(tie_break, breaks_tie ? i18n.t('carry_tie_break') : '');
    const others = (target?.options ?? []).filter(({ id }) => !rows.some(({ own }) => own.includes(id)));
    setShown(there_part, others.length > 0);
    setText(there, i18n.t('carry_there', { n: others.length }));
    keyed(
      there_list,
      others,
      ({ id }) => id,
      () => el('li'),
      (node, { text }) => setWords(node, i18n.pick(text)),
    );
    drawCategories(carry, categoriesOf(item));
    drawRows(rows, what.options);
    const [mistake] = carry.tried ? mistakes : [];
    setText(wrong, mistake ? wrongWords(i18n, carry.method, mistake) : '');
    const faulty = mistake && `carry-${mistake.at}`;
    for (const input of root.querySelectorAll('input, textarea'))
      setAttr(input, 'aria-invalid', faulty && input.getAttribute('data-field') === faulty ? 'true' : null);
    if (carry.tried !== tried && faulty)
      /** @type {HTMLElement | null} */ (root.querySelector(`[data-field="${CSS.escape(faulty)}"]`))?.focus();
    tried = carry.tried;
  }

  /** @param {Carry} carry @param {import('../../shared/wire.js').Category[]} all */
  function drawCategories({ left_out = [] }, all) {
    /** @param {string} id */
    function toggle(id) {
      const before = desk.ui.carry?.left_out ?? [];
      desk.commands.sayCarry({
        left_out: before.includes(id) ? before.filter((other) => other !== id) : [...before, id],
      });
    }
    setShown(categories, all.length > 0);
    keyed(
      categories,
      all,
      ({ id }) => id,
      ({ id }) =>
        el(
          'label',
          { class: 'check' },
          el('input', { type: 'checkbox', 'data-category': id, onchange: () => toggle(id) }),
          el('bdi'),
        ),
      (node, { id, name }) => {
        /** @type {HTMLInputElement} */ (node.children[0]).checked = !left_out.includes(id);
        setWords(node.children[1], i18n.pick(name));
      },
    );
  }

  /** @param {import('../../shared/wire.js').Item} vote */
  function rulesOf(vote) {
    const display = vote.results !== 'live' ? 'hidden' : vote.batch === 1 ? 'every' : 'batches';
    return [
      i18n.t(`secrecy_${secrecyOf(vote)}`),
      i18n.t(`display_${display}`),
      ...ruleParts(i18n, { method: vote.method, form: kindOf(vote.method ?? ''), params: vote.params }),
    ];
  }

  /** @param {Carry} carry @param {import('../../shared/wire.js').Item[]} votes */
  function drawInto(carry, votes) {
    const options = [
      ...votes.map(({ id, title: name, carries }) => {
        const { text } = i18n.pick(name);
        return { id, label: carries === carry.item ? i18n.t('carry_waits', { title: text }) : text };
      }),
      { id: '', label: i18n.t('carry_fresh') },
    ];
    keyed(
      into,
      options,
      ({ id }) => id,
      ({ id }) => el('option', { value: id }),
      (node, { label }) => setText(node, label),
    );
    into.value = carry.into;
  }

  /** @param {Row[]} rows @param {Partial<import('../../shared/wire.js').Option>[]} options of the ballot after this */
  function drawRows(rows, options) {
    const fresh = rows.filter(({ ticked, own }) => ticked && own.length === 0),
      byTables = isByTables(desk.state.items[desk.ui.carry?.into ?? '']);
    let next = options.length - fresh.length - fresh.filter(({ twice }) => twice).length;
    keyed(
      list,
      rows,
      ({ id }) => id,
      createRow,
      (node, row) => {
        const [box, number, text, facts, twice, detail] = node.children,
          input = /** @type {HTMLInputElement} */ (box.firstElementChild),
          words = /** @type {HTMLTextAreaElement} */ (text.firstElementChild);
        const says = i18n.pick(row.text).text;
        const there = row.own.length > 0;
        if (row.ticked && !there) next += 1;
        const place = there ? options.findIndex(({ id }) => id === row.own[0]) + 1 : next;
        if (row.ticked && row.twice) next += 1;
        setShown(twice, byTables && row.ticked && !there);
        setAttr(twice, 'aria-pressed', String(row.twice));
        input.checked = row.ticked;
        setAttr(input, 'aria-label', says);
        setText(number, row.ticked ? i18n.number(place) : '');
        if (document.activeElement !== words && words.value !== says) words.value = says;
        setAttr(text, 'data-text', words.value);
        setWords(detail, i18n.pick(row.option.detail));
        setShown(detail, (row.proposed === true || row.categorised === true) && row.option.detail !== undefined);
        setAttr(node, 'data-ticked', row.ticked);
        setAttr(node, 'data-asked', row.asked);
        const size = row.count === undefined || desk.ui.hidden ? '' : i18n.t('responses', { n: row.count });
        const fate =
          row.count === undefined && row.is === 'in'
            ? i18n.t(row.proposed ? 'is_proposed' : 'is_adopted')
            : row.asked
              ? i18n.t('tie')
              : '';
        setText(facts, [size, fate].filter(Boolean).join(' · '));
      },
    );
  }

  /** @param {Row} row */
  function createRow(row) {
    const input = el('input', {
      type: 'checkbox',
      'data-act': 'carry-tick',
      onchange: () => mark(row.id, { ticked: input.checked }),
    });
    const words = el('textarea', {
      class: 'carry-words',
      rows: 1,
      dir: 'auto',
      spellcheck: 'true',
      'aria-label': i18n.t('carry_words'),
      'data-field': `carry-${row.id}`,
      oninput: () => mark(row.id, { text: reworded(row, words.value, i18n.pick), ticked: true }),
      onkeydown: (/** @type {KeyboardEvent} */ event) => {
        if (event.key === 'Enter' && !event.isComposing) event.preventDefault(); // an option is one line
      },
    });
    return el(
      'li',
      { class: 'carry-row', 'data-option': row.id },
      el('label', { class: 'carry-tick' }, input),
      el('span', { class: 'bar-number num', 'aria-hidden': 'true' }),
      el('span', { class: 'carry-text' }, words),
      el('span', { class: 'small soft carry-facts' }),
      el(
        'button',
        {
          type: 'button',
          class: 'button button-quiet',
          'data-act': 'carry-twice',
          onclick: () => mark(row.id, { twice: !desk.ui.carry?.marks[row.id]?.twice }),
        },
        i18n.t('carry_twice'),
      ),
      el('span', { class: 'small soft carry-detail' }),
    );
  }

  return { root, update };
}

export const NextBallot = () => <Legacy create={createCarryView} />;
