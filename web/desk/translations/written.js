// Fetches the printed texts that the console's state does not have.

import { newsOf, printedTexts, writingLanguage } from '../plan/register.js';
import { fetchQuestions } from '../questions/question_list.js';
import { callApi, createAdminApi } from '../start/admin_api.js';

/** @typedef {import('./printed.js').Written} Written */
/** @typedef {Pick<Desk, 'i18n' | 'code' | 'key'>} Reader */

/** @param {Reader} reader @returns {Promise<Required<Pick<Written, 'plan' | 'news' | 'plan_language'>>>} */
export async function fetchPlanTexts({ i18n, code, key }) {
  const { read } = createAdminApi(i18n, key).register,
    register = await read(code);
  // Later versions and issued reports print changes that the current plan no longer lists.
  const queries = [
    ...register.versions.slice(1).map(({ number }) => `version=${number}`),
    ...register.reports.map(({ number }) => `report=${number}`),
  ];
  for (const query of queries) register.revisions.push(...(await read(code, query)).revisions);
  return {
    plan: printedTexts(register),
    news: newsOf(register),
    plan_language: writingLanguage(register) || i18n.lang,
  };
}

/** @param {Reader} reader @returns {Promise<Written>} */
export async function fetchWritten({ i18n, code, key }) {
  const { tallies } = await (await callApi(i18n, key, `/workshops/${code}/comparison.json`)).json();
  return {
    tallies,
    questions: await fetchQuestions(i18n, { code, key }),
    ...(await fetchPlanTexts({ i18n, code, key })),
  };
}
