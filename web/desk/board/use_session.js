// The sessions of a page. They outlast the board, so that undo and the order of the ideas do too.

import { useLayoutEffect } from 'preact/hooks';
import { openStorage } from '../../shared/storage.js';
import { useRedraw } from '../components/hooks.js';
import { createSession } from './session.js';

/** @typedef {import('./session.js').Session} Session */

/** @type {Map<string, Session>} */
const sessions = new Map();

/** @param {Desk} desk @param {string} item @param {number} round */
export function sessionOf(desk, item, round) {
  const key = `sawt.board.${desk.code}.${item}.${round}.`,
    session = sessions.get(key) ?? createSession(desk, item, round, openStorage(key));
  sessions.set(key, session);
  return session;
}

/** Renders the component again whenever the session changes. @param {Session} session */
export function useSession(session) {
  const redraw = useRedraw();
  useLayoutEffect(() => session.subscribe(redraw), [session, redraw]);
  return session.view;
}

/** Why the last step failed, or what it did. @param {I18n} i18n @param {import('./session.js').News} news */
export const newsText = ({ t }, { key, args, text }) =>
  [text ?? (key && t(key, args)), args?.about && t('quoted', { text: args.about })].filter(Boolean).join(' ');
