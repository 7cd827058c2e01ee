/** "12 of 20", or "12" if nobody knows the total. @param {import('./i18n.js').I18n} i18n @param {number} count @param {number} [of] */
export const outOfText = (i18n, count, of) => (of ? i18n.t('n_of_m', { a: count, b: of }) : i18n.number(count));
