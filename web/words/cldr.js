// What CLDR says about a language, read from Node's `Intl` at build time. The server and the pages use these facts, so a phone with
// little locale data writes the same numbers as the projector and the exports.

/**
 * @typedef {object} Separators
 * @property {string} thousands
 * @property {string} point
 * @property {string} percent after the number
 * @property {string} [percent_before]
 */
/** @typedef {import('../shared/languages.js').Language} Language */

/** ISO 15924 codes. */
export const RIGHT_TO_LEFT_SCRIPTS = 'Adlm Arab Aran Hebr Mand Mend Nkoo Rohg Samr Syrc Thaa Yezi'.split(' ');

/** The complete languages keep their style whatever the version of CLDR. @type {Record<string, Partial<Language>>} */
const FIXED = {
  ar: { name: 'العربية', digits: 'arab', thousands: ',', point: '.', percent: '%' },
  en: { name: 'English', thousands: ',', point: '.', percent: '%' },
  fr: { name: 'Français', thousands: '\u202f', point: ',', percent: '\u00a0%' },
  es: { name: 'Español', thousands: '\u202f', point: ',', percent: '\u00a0%' },
  'en-XA': { name: 'Pseudo-English' },
};

/** @param {string} tag */
export const hasLocaleData = (tag) => Intl.NumberFormat.supportedLocalesOf(tag).length > 0;

/** `Intl` would use the build machine's language for one that it does not know. @param {string} tag */
const known = (tag) => (hasLocaleData(tag) ? tag : 'en');

/** @param {string} tag */
export const scriptOf = (tag) => new Intl.Locale(tag).maximize().script ?? '';

/** @param {string} tag @param {string} [numberingSystem] @returns {Separators & {digits: string, is_lakh?: boolean}} */
export function numbersOf(tag, numberingSystem) {
  const format = new Intl.NumberFormat(known(tag), { style: 'percent', minimumFractionDigits: 1, numberingSystem });
  const parts = format.formatToParts(15_000),
    types = parts.map(({ type }) => type);
  /** @param {Intl.NumberFormatPart[]} some */
  const textOf = (some) => some.map(({ value }) => value).join('');
  const before = textOf(parts.slice(0, types.indexOf('integer')));
  return {
    digits: format.resolvedOptions().numberingSystem,
    thousands: parts[types.indexOf('group')]?.value ?? '',
    point: parts[types.indexOf('decimal')].value,
    percent: textOf(parts.slice(types.indexOf('fraction') + 1)),
    ...(before && { percent_before: before }),
    ...([...parts.filter(({ type }) => type === 'integer')[1].value].length === 2 && { is_lakh: true }),
  };
}

/** @param {string} tag */
function nameOf(tag) {
  const name =
    [known(tag), 'en']
      .map((reader) => new Intl.DisplayNames(reader, { type: 'language', fallback: 'none' }).of(tag))
      .find(Boolean) ?? tag;
  return name === tag || scriptOf(tag) === 'Geor' ? name : name[0].toLocaleUpperCase(known(tag)) + name.slice(1);
}

/** Arabic has the separators of Western digits here, because a workshop's setting chooses its digits. @param {string} tag @returns {Language} */
export function languageFacts(tag) {
  const script = scriptOf(tag),
    is_arabic = new Intl.Locale(tag).language === 'ar';
  return {
    name: nameOf(tag),
    direction: RIGHT_TO_LEFT_SCRIPTS.includes(script) ? 'rtl' : 'ltr',
    script,
    ...numbersOf(tag, is_arabic ? 'latn' : undefined),
    ...(is_arabic && { digits: 'arab', percent: '%' }),
    ...FIXED[tag],
  };
}

const LETTERS = [...'abcdefghijklmnopqrstuvwxyz'];
const PAIRS = LETTERS.flatMap((first) => LETTERS.map((second) => first + second));
const OTHER_SCRIPTS = 'Adlm Arab Beng Cyrl Deva Guru Hans Hant Latn Olck Tfng'.split(' ');

/** Whether CLDR has data for exactly this tag. @param {string} tag */
const isLocale = (tag) => new Intl.NumberFormat(tag).resolvedOptions().locale === tag;

/** Every language that has locale data or a right-to-left script, and its variants in other scripts. @returns {string[]} */
export function languageTags() {
  const codes = [...PAIRS, ...PAIRS.flatMap((pair) => LETTERS.map((last) => pair + last))];
  const with_data = [...new Set(Intl.NumberFormat.supportedLocalesOf(codes).map((tag) => tag.split('-')[0]))];
  const variants = with_data.flatMap((code) => OTHER_SCRIPTS.map((script) => `${code}-${script}`)).filter(isLocale);
  const right_to_left = codes.filter((code) => RIGHT_TO_LEFT_SCRIPTS.includes(scriptOf(code)));
  return [...new Set([...with_data, ...variants, ...right_to_left])];
}

/** The regional variants of two-letter languages that have another script or other numbers. @param {string[]} tags @returns {string[]} */
export function regionalTags(tags) {
  const names = new Intl.DisplayNames('en', { type: 'region', fallback: 'none' });
  const regions = [...PAIRS.map((pair) => pair.toUpperCase()).filter((region) => names.of(region)), '419'];
  /** @param {string} tag */
  const styleOf = (tag) => JSON.stringify([scriptOf(tag), numbersOf(tag), numbersOf(tag, 'latn')]);
  return tags
    .filter((code) => code.length === 2 && hasLocaleData(code))
    .flatMap((code) =>
      regions.map((region) => `${code}-${region}`).filter((tag) => isLocale(tag) && styleOf(tag) !== styleOf(code)),
    );
}

/** Whose way of writing dates is that of most readers, where it is not the language's own. @type {Record<string, string>} */
const DATE_LOCALES = { ar: 'ar-PS', en: 'en-GB' };

/**
 * The names and patterns of Gregorian dates: seven weekdays from Sunday, twelve months as in a date, twelve as with a year alone, and
 * the patterns of a full date, of a date without its weekday, and of a month.
 * @param {string} tag @returns {string[]}
 */
export function dateWords(tag) {
  /** @type {Intl.DateTimeFormatOptions[]} */
  const styles = [{ dateStyle: 'full' }, { dateStyle: 'long' }, { month: 'long', year: 'numeric' }];
  const [full, day, month] = styles.map(
    (style) =>
      new Intl.DateTimeFormat(DATE_LOCALES[tag] ?? tag, {
        ...style,
        timeZone: 'UTC',
        numberingSystem: 'latn',
        calendar: 'gregory',
      }),
  );
  /** @param {Intl.DateTimeFormat} format @param {string} type @param {number} time */
  const part = (format, type, time) => format.formatToParts(time).find((one) => one.type === type)?.value ?? '';
  /** @param {Intl.DateTimeFormat} format */
  const months = (format) => Array.from({ length: 12 }, (_, n) => part(format, 'month', Date.UTC(2023, n, 1)));
  /** @param {Intl.DateTimeFormat} format */
  const pattern = (format) =>
    format
      .formatToParts(0)
      .map(({ type, value }) => (['weekday', 'day', 'month', 'year'].includes(type) ? `{${type}}` : value))
      .join('');
  const weekdays = Array.from({ length: 7 }, (_, n) => part(full, 'weekday', Date.UTC(2023, 0, 1 + n)));
  const short = tag in FIXED ? ['{day} {month} {year}', '{month} {year}'] : [pattern(day), pattern(month)];
  return [...weekdays, ...months(full), ...months(month), pattern(full), ...short];
}
