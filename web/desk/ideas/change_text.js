// How an item differs from the result that it was made from, in sentences. Pure.

import { isByTables } from '../../shared/projects.js';

const NAMED_MAX = 4;

/** @param {I18n} i18n @param {Item} item @param {import('./source_changes.js').Changes} changes @returns {string[]} */
export function changeSentences(i18n, item, { source, added, removed, joined, reworded, tied, is_repeated }) {
  /** @param {string} key @param {T[]} texts */
  function sentence(key, texts) {
    const names = texts.slice(0, NAMED_MAX).map((text) => i18n.t('quoted', { text: i18n.pick(text).text })),
      more = texts.length > NAMED_MAX ? [i18n.t('and_more', { n: texts.length - NAMED_MAX })] : [];
    // Every name is isolated, so only a direction mark can give the list its direction.
    const options = (i18n.dir === 'rtl' ? '\u200f' : '') + [...names, ...more].join(i18n.t('list_comma'));
    return texts.length > 0 ? [i18n.t(key, { options })] : [];
  }
  /** @param {{id: string}} option */
  const isHidden = ({ id }) => item.hidden_options?.includes(id);
  const is_decision = source.decides && source.form?.ballot !== 'texts',
    now_in = is_decision ? (isByTables(item) ? 'changed_no_group' : 'changed_adopted') : 'changed_added';
  return [
    ...sentence(
      now_in,
      added.map(({ option }) => option.text),
    ),
    ...sentence(
      is_decision ? 'changed_not_adopted' : 'changed_removed',
      removed.filter((one) => !joined.some(({ option }) => option === one)).map(({ text }) => text),
    ),
    ...joined
      .slice(0, NAMED_MAX)
      .map(({ option, into }) =>
        i18n.t('changed_joined', { text: i18n.pick(option.text).text, title: i18n.pick(into.option.text).text }),
      ),
    ...sentence(
      'changed_tied',
      tied.map(({ option }) => option.text),
    ),
    ...sentence(
      'changed_reworded',
      reworded.filter((one) => !isHidden(one)).map(({ text }) => text),
    ),
    ...(reworded.some(isHidden) ? [i18n.t('changed_hidden_title')] : []),
    ...(is_repeated ? [i18n.t('changed_repeated')] : []),
  ];
}
