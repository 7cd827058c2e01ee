// What `sawt verify --json` and the verification page find in a log, in one form, so that tests can compare them.

/** @param {any} printed by `sawt verify --json` */
export function foundByCommand(printed) {
  const { verdict, fault, entries, proven, codes, counts } = printed;
  if (fault) return { verdict, what: fault.what, entry: fault.entry };
  return {
    ...{ verdict, entries, proven, codes, covered: printed.covered, key: printed.key },
    ...{ resaved: printed.saved_by_editor, cut_off: printed.incomplete, unproven_updates: printed.unproven_updates },
    ...{ kept_matches: printed.kept_checkpoint_matches, reset: printed.reset ?? undefined },
    ballots: [counts?.joins ?? 0, counts?.ballots ?? 0, counts?.replaced ?? 0, counts?.papers ?? 0],
  };
}

/** @param {import('../../web/check/examine.js').Examined} examined */
export function foundByPage({ finding }) {
  const { verdict, fault, entries, proven, codes, covered, key, resaved, cut_off, counts } = finding;
  if (fault) return { verdict, what: fault.what, entry: fault.entry || null };
  return {
    ...{ verdict, entries, proven, codes, covered, key, resaved, cut_off, unproven_updates: finding.unproven_updates },
    ...{ kept_matches: finding.kept_matches, reset: finding.reset },
    ballots: [counts.joins, counts.ballots, counts.replaced, counts.papers],
  };
}
