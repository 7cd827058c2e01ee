// The vote form's method picker: the common methods as cards with a preview, and the others by family under "More methods".

import { el, setAttr, setShown, setText, svg } from '../../shared/dom.js';
import { FAMILIES } from './catalogue.js';

/** @param {number} x @param {number} y @param {number} [radius] @returns {string} an SVG path */
const circle = (x, y, radius = 3) =>
  `M${x - radius} ${y}a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0 ${-2 * radius} 0`;
/** @param {number} x @param {number} y @param {number} width @param {number} height @returns {string} an SVG path */
const box = (x, y, width, height) => `M${x} ${y}h${width}v${height}h${-width}z`;
const LABELS = 'M16 6h34M16 16h26M16 26h30';

/** The common methods, each with a sketch of its ballot: outlines and filled shapes in a 56 by 32 view box. */
const PREVIEWS = {
  plurality: [LABELS + circle(7, 6) + circle(7, 26), circle(7, 16)],
  approval: [LABELS + box(4, 13, 6, 6), box(4, 3, 6, 6) + box(4, 23, 6, 6)],
  dots: ['M4 6h20M4 16h16M4 26h18', [32, 41, 50].map((x) => circle(x, 6)).join('') + circle(32, 26) + circle(41, 26)],
  borda: ['M7 28V4M3 9l4-5 4 5', box(18, 4, 32, 4) + box(18, 14, 22, 4) + box(18, 24, 12, 4)],
  score: ['M4 9h48M4 23h48', circle(42, 9, 4) + circle(20, 23, 4)],
  words: ['M8 5h14M30 5h16M14 27h10M32 27h16M48 16h5', box(12, 12, 28, 8)],
};
const COMMON_METHODS = Object.keys(PREVIEWS);
const OTHER_FAMILIES = FAMILIES.map(({ family, kinds }) => ({
  family,
  methods: kinds.map(({ method }) => method).filter((method) => !COMMON_METHODS.includes(method)),
}));

/** @param {import('../../shared/i18n.js').I18n} i18n @param {import('./draft.js').Draft} draft @param {() => void} onChange @param {string[]} barred methods that are not offered */
export function createMethodPicker(i18n, draft, onChange, barred) {
  const families = OTHER_FAMILIES.map(({ family, methods }) => ({
    family,
    methods: methods.filter((method) => !barred.includes(method)),
  })).filter(({ methods }) => methods.length > 0);
  const familyOf = () => families.find(({ methods }) => methods.includes(draft.method));
  let listed = familyOf() ?? families[0];
  const tabs = families.map((each) =>
    el(
      'button',
      {
        type: 'button',
        class: 'button',
        'data-act': `family-${each.family}`,
        onclick: () => {
          listed = each;
          others.replaceChildren(...each.methods.map(otherCard));
          choose(each.methods.includes(draft.method) ? draft.method : each.methods[0]);
        },
      },
      i18n.t(`family_${each.family}`),
    ),
  );
  const others = el('div', { class: 'kinds' }, ...listed.methods.map(otherCard)),
    hint = el('p', { class: 'small soft' });
  const root = el(
    'div',
    { class: 'methods' },
    el(
      'div',
      { class: 'common-methods', role: 'radiogroup', 'aria-label': i18n.t('families') },
      ...Object.entries(PREVIEWS).map(([method, paths]) => commonCard(method, paths)),
    ),
    hint,
    el(
      'details',
      { class: 'rule-more more-methods', open: familyOf() !== undefined },
      el('summary', { 'data-act': 'more-methods' }, i18n.t('more_methods')),
      el('div', { class: 'segments families', role: 'group', 'aria-label': i18n.t('more_methods') }, ...tabs),
      others,
    ),
  );

  /** @param {string} method */
  function choose(method) {
    draft.method = method;
    onChange();
  }

  /** @param {string} method @param {...Element} content */
  function card(method, ...content) {
    const radio = el('input', {
      type: 'radio',
      name: 'vote-method',
      value: method,
      'data-act': `method-${method}`,
      onchange: () => choose(method),
    });
    return el('label', { class: 'kind', 'data-method': method }, radio, ...content);
  }

  /** @param {string} method @param {string[]} paths */
  function commonCard(method, [outlined, filled]) {
    const preview = svg(
      'svg',
      { class: 'method-preview', viewBox: '0 0 56 32', 'aria-hidden': 'true' },
      svg('path', { d: outlined }),
      svg('path', { d: filled }),
    );
    return card(method, preview, el('b', null, i18n.t(`common_${method}`)));
  }

  /** @param {string} method */
  function otherCard(method) {
    const name = el('b', null, i18n.t(`kind_${method}`)),
      use = el('span', { class: 'small soft' }, i18n.t(`when_${method}`));
    return card(method, el('span', { class: 'kind-words' }, name, use));
  }

  return {
    root,
    update() {
      for (const [index, tab] of tabs.entries()) setAttr(tab, 'aria-pressed', String(families[index] === listed));
      for (const radio of root.querySelectorAll('input')) {
        radio.checked = radio.value === draft.method;
        setAttr(/** @type {Element} */ (radio.parentElement), 'data-chosen', radio.checked);
      }
      const is_common = COMMON_METHODS.includes(draft.method);
      setText(hint, is_common ? i18n.t(`when_${draft.method}`) : '');
      setShown(hint, is_common);
    },
  };
}
