// Spellings that count as one word in some languages only; see the parameter `languages` of the method words in
// server/record/counting-rules.txt. Pure.

/** @type {Record<string, string>} */
const OPTIONAL_ACCENTS = { es: 'áéíóúü', fr: 'àâçèéêëîïôùû', it: 'àèéìòù', pt: 'àáâãçéêíóôõú', el: 'άέήίόύώΐΰ' };

const SPACE_IN_PERSIAN = /(?<before>[\u0621-\u06d3]) (?=[\u0621-\u06d3])/gu;
const SPACE_IN_CHINESE = /(?<before>[\u3041-\u30ff\u3400-\u9fff]) (?=[\u3041-\u30ff\u3400-\u9fff])/gu;

const FINAL_HEH = /(?<before>[\u0621-\u06d3])\u0647(?![\u0621-\u06d3])/gu;

/** Without its last mark. @param {string} letter */
const withoutAccent = (letter) => letter.normalize('NFD').slice(0, -1).normalize('NFC');

/** @typedef {{keeps_madda: boolean, beforeFolding: (text: string) => string, last: (text: string) => string}} SpellingRules */

/** @param {readonly string[] | null} [languages] @param {boolean} [merge_ta_marbuta] @returns {SpellingRules} */
export function spellingRules(languages, merge_ta_marbuta = false) {
  const codes = (languages ?? []).map((tag) => tag.split('-')[0]);
  /** @param {...string} wanted */
  const placeOf = (...wanted) => (codes.findIndex((code) => wanted.includes(code)) + 1 || Infinity) - 1;
  /** @param {...string} wanted */
  const has = (...wanted) => placeOf(...wanted) < Infinity;
  const dotless = codes.every((code) => code === 'tr' || code === 'az') ? '\u0131' : 'i',
    accented = has('vi') ? '' : codes.map((code) => OPTIONAL_ACCENTS[code] ?? '').join('');
  return {
    keeps_madda: placeOf('fa', 'ur') < placeOf('ar'),
    beforeFolding(typed) {
      let text = typed;
      if (has('tr', 'az')) text = text.replace(/[I\u0131]/gu, dotless).replace(/\u0130/gu, 'i');
      if (has('fa', 'ur')) text = text.replace(/[\u06c0-\u06c2]/gu, '\u0647');
      if (has('hi'))
        text = text
          .replace(/\u0901/gu, '\u0902')
          .replace(/[\u0966-\u096f]/gu, (digit) => `${digit.charCodeAt(0) - 0x966}`);
      return text;
    },
    last(folded) {
      let text = folded;
      if (has('hi')) text = text.replace(/(?<before>[\u0915-\u0917\u091c\u092b])\u093c+/gu, '$<before>');
      if (has('fa', 'ur')) text = text.replace(SPACE_IN_PERSIAN, '$<before>');
      if (has('zh', 'ja')) text = text.replace(SPACE_IN_CHINESE, '$<before>');
      if (merge_ta_marbuta) text = text.replace(FINAL_HEH, '$<before>\u0629');
      return text.replace(/[à-üΐ-ώ]/gu, (letter, /** @type {number} */ at) =>
        accented.includes(letter) && (letter !== 'ü' || text[at - 1] === 'g') ? withoutAccent(letter) : letter,
      );
    },
  };
}
