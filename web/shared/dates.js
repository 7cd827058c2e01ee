// Dates and times in the page's language and digits.

/**
 * Always in the Gregorian calendar, as in the documents. Arabic uses the Levantine names of the months.
 * @param {{lang: string, digits: string}} i18n
 * @param {number | Date} time
 * @param {Intl.DateTimeFormatOptions} style
 */
export const formatDate = ({ lang, digits }, time, style) =>
  new Intl.DateTimeFormat([lang === 'ar' ? 'ar-PS' : (/^[a-z]+(-[A-Z]\w+)*/.exec(lang)?.[0] ?? 'en'), 'en'], {
    ...style,
    numberingSystem: digits,
    calendar: 'gregory',
  }).format(time);
