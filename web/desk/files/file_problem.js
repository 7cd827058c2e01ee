// Says why a document or a spreadsheet cannot be read.

import { whilePending } from '../../shared/pending.js';

/** @param {I18n} i18n @param {{problem: string, row?: number, cell?: string}} unreadable */
export const problemText = ({ t }, { problem, row = 0, cell = '' }) => t(`unreadable_${problem}`, { row, cell });

/** Loads an on-demand bundle, with a translated error. @template Module @param {I18n} i18n @param {Promise<Module>} loading */
export const loaded = ({ t }, loading) => whilePending(loading).catch(() => Promise.reject(new Error(t('no_answer'))));
