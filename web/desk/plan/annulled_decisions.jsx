// Warns of accepted decisions whose vote no longer stands, before a document cites them.

import { useEffect, useState } from 'preact/hooks';
import { joinFacts } from '../components/format.js';
import { Note } from '../components/text.jsx';
import { createAdminApi } from '../start/admin_api.js';
import { savedHome } from '../start/home.js';
import { usePlan } from './context.js';
import { annulledDecisions } from './decisions.js';
import { decisionTitle, inPageDirection } from './wording.js';

/** @import {Register} from '../../shared/register_types.d.ts' */

/**
 * Only a start page's key can read a review. One that cannot be read, such as a deleted one, gives no warning.
 * @param {I18n} i18n @param {Register} register @returns {Promise<string>} '' if every vote stands
 */
export async function fetchAnnulledWarning(i18n, register) {
  const key = savedHome()?.key;
  if (!key) return '';
  const titles = [];
  for (const review of new Set(register.decisions.map(({ decision }) => decision.review))) {
    const listed = await createAdminApi(i18n, key)
        .decisions.list(review)
        .catch(() => null),
      annulled = listed ? annulledDecisions(register, review, listed.decisions) : [];
    titles.push(...annulled.map(({ decision }) => decisionTitle(i18n, register, decision)));
  }
  return titles.length > 0
    ? i18n.t('strategy_annulled_decisions', { projects: inPageDirection(i18n, joinFacts(...titles)) })
    : '';
}

export function AnnulledWarning() {
  const { i18n, register } = usePlan(),
    [text, setText] = useState('');
  useEffect(() => {
    let is_wanted = true;
    const load = () => void fetchAnnulledWarning(i18n, register).then((now) => is_wanted && setText(now));
    load();
    // The review is usually open in another tab.
    addEventListener('focus', load);
    return () => {
      is_wanted = false;
      removeEventListener('focus', load);
    };
  }, [i18n, register]);
  return <Note class="warning" role="alert" data-part="annulled-decisions" text={text} />;
}
