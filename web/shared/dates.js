// Dates and times in the page's language and digits.

/**
 * Arabic uses the Levantine names of the months.
 * @param {{lang: string, digits: string}} i18n
 * @param {number | Date} time
 * @param {Intl.DateTimeFormatOptions} style
 */
export const formatDate = ({ lang, digits }, time, style) =>
  new Intl.DateTimeFormat(`${lang === 'ar' ? 'ar-PS' : lang}-u-nu-${digits}`, style).format(time);
