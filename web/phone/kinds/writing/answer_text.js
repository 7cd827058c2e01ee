// A project's answer as people read it.

import { costText, dateText } from '../../../shared/answers.js';
import { costOf } from '../../../shared/projects.js';

/** @param {import('../../../shared/i18n.js').I18n} i18n @param {import('../../../shared/wire.js').Item} item @param {string} name of the question @param {string} text */
export function said(i18n, item, name, text) {
  const cost = name === 'cost' && costOf(item, text);
  return name === 'by' ? dateText(i18n, text) : cost ? costText(i18n, cost, item.params?.money) : text;
}
