// The reasons why a round, or some of its options, were annulled. Pure.

/**
 * @param {import('./i18n.js').I18n} i18n @param {import('./wire.js').Item | null} item @param {number | null} round
 * @returns {{id: string, text: string}[]} a sentence each; `id` is the option's, or empty for the whole round
 */
export function annulmentsOf(i18n, item, round) {
  const record = item?.rounds?.find((each) => each.round === round);
  const options = (item?.options ?? [])
    .filter(({ id }) => record?.void_options?.[id] !== undefined)
    .map(({ id, text }) => ({
      id,
      text: i18n.t('void_option', { a: i18n.pick(text).text, b: i18n.pick(record?.void_options?.[id]).text }),
    }));
  if (record?.void === undefined) return options;
  return [{ id: '', text: i18n.t('void_round', { why: i18n.pick(record.void).text }) }, ...options];
}
