// A ballot of ratings and its scale, for both of the forms that show one.

import { needsSlider, unrated } from '../../controls/scale.js';
import { linesOf } from '../../paper.js';

/** @typedef {import('../../kinds.js').I18n} I18n */
/** @typedef {import('../../kinds.js').Item} Item */
/** @typedef {import('../../kinds.js').Ballot} Ballot */

const isGrades = (/** @type {Item} */ { params }) => !!params?.grades;
const isAgreement = (/** @type {Item} */ { form }) => form?.unit === 'agreement';
export const isStars = (/** @type {Item} */ { form }) => form?.result === 'rounds';

/** @param {Item} item @returns {[number, number]} the ends of the scale */
export const range = (item) =>
  isGrades(item) ? [0, (item.params?.grades?.length ?? 1) - 1] : [item.params?.min ?? 0, item.params?.max ?? 10];

/** @param {Ballot} ballot @param {string} id @param {number|null} value null takes it back @returns {Ballot} */
export const rated = (ballot, id, value) =>
  value === null ? unrated(ballot, id) : { scores: { ...ballot.scores, [id]: value } };

/** @param {Item} item */
export const isLong = (item) => needsSlider({ min: range(item)[0], max: range(item)[1] });

/** Whether every value has a name. Such a scale is a column, so its options are shown one at a time. server/hall/first_pages.cpp has the same rule. @param {Item} item */
export function isNamed(item) {
  const [min, max] = range(item);
  return isGrades(item) || (isAgreement(item) && max - min === 4 && !item.params?.low && !item.params?.high);
}

/** @param {I18n} i18n @param {Item} item @returns {import('../../controls/scale.js').Scale} */
export function scaleOf(i18n, item) {
  const [min, max] = range(item),
    { grades, low, high } = item.params ?? {},
    agree = (/** @type {number} */ at) => i18n.t(`agree_${at}`);
  if (isNamed(item)) return { min, max, names: (grades ?? [0, 1, 2, 3, 4].map(agree)).map((name) => i18n.pick(name)) };
  const has_labels = !!(low || high),
    usual =
      isAgreement(item) && !has_labels
        ? [agree(0), agree(4)]
        : has_labels || isLong(item)
          ? [i18n.t('score_low'), i18n.t('score_high')]
          : [];
  return { min, max, low: i18n.pick(low ?? usual[0]), high: i18n.pick(high ?? usual[1]), stars: isStars(item) };
}

/** A score in words. @param {I18n} i18n @param {Item} item @param {number} value */
export const inWords = (i18n, item, value) =>
  scaleOf(i18n, item).names?.[value - range(item)[0]]?.text ?? i18n.number(value);

/** What an option without a rating counts as, if it counts. @param {I18n} i18n @param {Item} item */
export function unratedValue(i18n, item) {
  if (isGrades(item)) return item.params?.missing === 'normalise' ? '' : inWords(i18n, item, 0);
  return isStars(item) || item.params?.rank_by === 'sum' ? i18n.number(0) : '';
}

/** @param {I18n} i18n @param {Item} item @param {string} key of a text with that value @param {string} otherwise for when it does not count */
export function unratedText(i18n, item, key, otherwise) {
  const value = unratedValue(i18n, item);
  return i18n.t(value ? key : otherwise, { value });
}

/** @param {I18n} i18n @param {Item} first @param {import('../../kinds.js').Hand} hand @param {import('../../controls/scale.js').CreateScale} createScale */
export function createScales(i18n, first, hand, createScale) {
  /** @type {Map<string, import('../../controls/scale.js').ScaleControl>} */
  const scales = new Map();
  return {
    /** @param {string} id */
    create(id) {
      const scale = createScale(
        i18n,
        (value) => hand.touch((ballot) => ({ ballot: rated(ballot, id, value) })),
        `${first.id}/${id}`,
      );
      scales.set(id, scale);
      return scale.root;
    },
    /** @param {import('../../paper.js').Row} row @param {Item} item @param {Ballot} ballot @param {number} [former] */
    show: ({ option: { id, text } }, item, ballot, former) =>
      scales.get(id)?.update(scaleOf(i18n, item), { label: i18n.pick(text).text, picked: ballot.scores?.[id], former }),
  };
}

/** @type {Pick<import('../../kinds.js').Kind, 'fitting'|'lack'|'isComplete'|'lines'>} */
export const ratings = {
  fitting(item, ballot) {
    const [min, max] = range(item),
      options = item.options ?? [];
    return {
      scores: Object.fromEntries(
        Object.entries(ballot?.scores ?? {}).filter(
          ([id, value]) =>
            Number.isInteger(value) && value >= min && value <= max && options.some((option) => option.id === id),
        ),
      ),
    };
  },
  lack: (_, ballot) => (Object.keys(ballot.scores ?? {}).length ? null : ['need_score']),
  isComplete: ({ options = [] }, { scores = {} }) => options.every(({ id }) => id in scores),
  lines: (i18n, item, ballot) =>
    linesOf(i18n, item, (id) => id in (ballot.scores ?? {}) && inWords(i18n, item, ballot.scores?.[id])),
};
