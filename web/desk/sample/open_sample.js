// Finds a built-in sample workshop, which the server creates when it is first asked for.

import { ApiError, openWorkshop } from '../start/admin_api.js';

/** @typedef {import('../start/admin_api.js').AdminApi} AdminApi */
/** @typedef {'story' | 'finished' | 'tour'} SampleName */

/** @param {I18n} i18n @param {AdminApi} api @param {SampleName} name */
export async function findSample(i18n, api, name) {
  const workshop = (await api.sample())[name];
  if (!workshop) throw new ApiError(i18n.t('sample_missing'));
  return workshop;
}

/** @param {I18n} i18n @param {AdminApi} api @param {SampleName} name */
export async function openSample(i18n, api, name) {
  openWorkshop(await findSample(i18n, api, name), { story: '', finished: '?mode=results', tour: '?sample' }[name]);
}
