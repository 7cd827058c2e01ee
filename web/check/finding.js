// What was found, in one sentence, and what it rests on.

import { formatDate } from '../shared/dates.js';
import { el, keyed, setAttr, setShown, setText } from '../shared/dom.js';

/** @typedef {import('./examine.js').Examined} Examined */
/** @typedef {import('./verdict.js').Finding} Finding */

/** The first sentence. @param {Finding} finding */
function headline(finding) {
  const { verdict } = finding;
  if (finding.newer) return 'is_newer';
  if (finding.fault?.what === 'code') return 'flaw_code';
  if (verdict === 'unproven' && finding.bad_checkpoint) return 'is_bad_checkpoint';
  if (verdict !== 'unproven' || !finding.entries) return `is_${verdict}`;
  if (finding.cut_off) return 'is_cut_off';
  if (finding.proven > 0) return 'is_partly';
  return finding.covered > 0 ? 'is_signed' : 'is_unproven';
}

/** What else there is to know or to do, of a log that was not altered. @param {Finding} finding @returns {string[]} */
function advice({ verdict, entries, covered, proven, cut_off, bad_checkpoint }) {
  if (bad_checkpoint) return ['bad_checkpoint_why'];
  if (entries === 0) return ['is_empty'];
  if (verdict === 'sound') return ['up_to'];
  if (cut_off) return ['cut_off_why'];
  if (proven > 0) return ['partly_why'];
  return covered > 0 ? ['ask_code'] : ['unproven_why', 'ask_code'];
}

/** @param {import('../shared/i18n.js').I18n} i18n */
export function createFinding(i18n) {
  const sentence = el('p', { class: 'verdict-sentence' }),
    lines = el('ul', { class: 'basis' }),
    facts = el('dl', { class: 'round-facts' }),
    took = el('p', { class: 'soft small' });
  const root = el('section', { class: 'card verdict finding', 'aria-live': 'polite' }, sentence, lines, facts, took);

  /** @param {Examined | null} examined */
  function update(examined) {
    const { finding, took_ms = 0 } = examined ?? {};
    setShown(root, finding !== undefined);
    if (!finding) return;
    const { verdict, fault, newer } = finding;
    setAttr(root, 'data-verdict', verdict);
    setAttr(root, 'data-flaw', fault?.what ?? null);
    setAttr(root, 'data-entry', fault?.entry || null);
    setAttr(root, 'data-line', fault?.line || null);
    setAttr(root, 'data-newer', newer || null);
    setText(sentence, i18n.t(headline(finding), reach(finding)));
    keyed(
      lines,
      newer ? [i18n.t('newer_why', { entry: newer })] : basisOf(finding),
      (line) => line,
      (line) => el('li', { dir: 'auto' }, line),
    );
    keyed(
      facts,
      [
        ...(verdict !== 'altered' && finding.entries > 0 ? [['root', i18n.t('root_code'), finding.code]] : []),
        ...(finding.key && verdict !== 'altered' ? [['key', i18n.t('key_is'), finding.key]] : []),
      ],
      ([name]) => name,
      ([name]) => el('div', { 'data-fact': name }, el('dt'), el('dd', { class: 'code' })),
      (node, [, term, value]) => {
        setText(node.children[0], term);
        setText(node.children[1], value);
      },
    );
    setText(took, i18n.t('took', { s: took_ms / 1000 }));
  }

  /** How far it is proven, in the reader's time. @param {Finding} finding */
  const reach = (finding) => ({
    entry: finding.proven,
    time: formatDate(i18n, 1000 * finding.until, { dateStyle: 'long', timeStyle: 'short' }),
  });

  /** What the verdict is measured by, so that its reader can tell whether that came from elsewhere. @param {Finding} finding @returns {string[]} */
  const yardsticks = ({ codes, key, key_from_file, kept_matches, earlier_signers }) => [
    ...codes.map(({ code, entry, receipt }) => i18n.t(receipt ? 'by_receipt' : 'by_code', { code, entry })),
    ...earlier_signers.map(({ key: earlier, entries }) =>
      i18n.t('by_earlier_server', { key: earlier, entry: entries }),
    ),
    ...(key ? [i18n.t(key_from_file ? 'key_from_file' : 'key_yours')] : []),
    ...(kept_matches ? [i18n.t('kept_ok')] : []),
  ];

  /** @param {Finding} finding @returns {string[]} */
  function basisOf(finding) {
    const { fault, counts } = finding;
    if (fault?.what === 'code') return [i18n.t('code_no_results')];
    if (fault)
      return [
        i18n.t(`flaw_${fault.what}`, { entry: fault.entry, line: fault.line }),
        ...(finding.resaved ? [i18n.t('resaved_why')] : []),
        i18n.t('altered_no_results'),
      ];
    if (finding.entries === 0) return advice(finding).map((key) => i18n.t(key));
    return [
      ...advice(finding).map((key) => i18n.t(key)),
      ...(finding.resaved ? [i18n.t('resaved_why')] : []),
      ...yardsticks(finding),
      ...(finding.verdict === 'sound' && finding.unproven_updates
        ? [i18n.t('unproven_updates', { n: finding.unproven_updates })]
        : []),
      ...(finding.reset ? [i18n.t('reset_note', finding.reset)] : []),
      [
        i18n.t('joins_n', { n: counts.joins }),
        i18n.t('acts_n', { n: counts.acts }),
        i18n.t('taken_n', { n: counts.ballots }),
        ...(counts.replaced > 0 ? [i18n.t('replaced_n', { n: counts.replaced })] : []),
      ].join(' · '),
      ...(counts.papers > 0 ? [i18n.t('notice_paper', { n: counts.papers })] : []),
      ...(finding.refused.size === 0 ? [i18n.t('not_counted_none')] : []),
    ];
  }

  return { root, update };
}
