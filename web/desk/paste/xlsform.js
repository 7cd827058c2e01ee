// An XLSForm, as KoboToolbox and ODK use it, becomes a table with a row for each question. Pure.

/** @typedef {import('../roster/table_file.js').Sheet} Sheet */
/** @typedef {Record<string, string>} Row by heading */

/** The types that can be asked in a workshop. @type {Map<string, import('./agenda.js').PastedKind>} */
export const XLSFORM_KINDS = new Map([
  ['select_one', 'plurality'],
  ['range', 'plurality'],
  ['select_multiple', 'approval'],
  ['rank', 'borda'],
  ['text', 'words'],
  ['integer', 'words'],
  ['decimal', 'words'],
  ['note', 'slide'],
]);
const RANGE_POINTS_MAX = 11;

/** @param {Sheet[]} sheets @param {string} name @returns {Row[]} */
function rowsOf(sheets, name) {
  const all = sheets.find((sheet) => sheet.name.trim().toLowerCase() === name)?.rows ?? [],
    [headings = [], ...rows] = all.filter((row) => row.some(Boolean)),
    keys = headings.map((heading) => heading.toLowerCase().replace(/^list name$/u, 'list_name'));
  return rows.map((row) => Object.fromEntries(keys.map((key, at) => [key, row[at] ?? ''])));
}

/** @param {Row} row @param {string} lang the workshop's, which is preferred @param {string} [column] */
function labelOf(row, lang, column = 'label') {
  const keys = Object.keys(row).filter((key) => key.split(':')[0].trim() === column && row[key] !== ''),
    name = new Intl.DisplayNames(['en'], { type: 'language' }).of(lang)?.toLowerCase() ?? lang,
    key = keys.find((one) => one.includes(`(${lang.toLowerCase()})`) || one.includes(name)) ?? keys[0];
  // An earlier answer cannot be filled in.
  return (row[key] ?? '')
    .replace(/\$\{[^{}]*\}/gu, '…')
    .replace(/<[^<>]*>/gu, '')
    .replace(/^#+\s*/gmu, '');
}

/** @param {string} [parameters] such as "start=1 end=5" @returns {string[]} none if there are too many for a ballot */
function rangeOf(parameters = '') {
  const [start, end, step] = Object.entries({ start: 1, end: 10, step: 1 }).map(([name, usual]) =>
    Number(new RegExp(`${name}\\s*=\\s*(-?[\\d.]+)`, 'u').exec(parameters)?.[1] ?? usual),
  );
  const length = Math.floor((end - start) / step) + 1;
  return length <= RANGE_POINTS_MAX ? Array.from({ length }, (_, at) => String(start + at * step)) : [];
}

/**
 * Hints and skip logic go into a column of their own, so that the preview lists them as left out.
 * @param {Sheet[]} sheets @param {string} lang @returns {string[][] | null} null if this is no XLSForm
 */
export function xlsformTable(sheets, lang) {
  const survey = rowsOf(sheets, 'survey'),
    choices = rowsOf(sheets, 'choices');
  if (!survey.some((row) => 'type' in row && 'name' in row)) return null;
  const rows = survey.flatMap((row) => {
    const [type, list] = row.type.replace(/^select (one|multiple)/u, 'select_$1').split(/\s+/u),
      label = labelOf(row, lang),
      listed = choices.filter(({ list_name }) => list_name === list).map((one) => labelOf(one, lang) || one.name),
      options = type === 'range' ? rangeOf(row.parameters) : listed,
      lacks_options = options.length < 2 && !['words', 'slide'].includes(XLSFORM_KINDS.get(type) ?? '');
    return label
      ? [
          [
            label,
            lacks_options ? `(${row.type})` : type,
            [labelOf(row, lang, 'hint'), row.relevant].filter(Boolean).join(' · '),
            ...options,
          ],
        ]
      : [];
  });
  const width = rows.reduce((most, row) => Math.max(most, row.length), 4),
    headings = ['Question', 'type', 'left out', ...Array.from({ length: width - 3 }, (_, at) => `Option ${at + 1}`)];
  return [headings, ...rows];
}
