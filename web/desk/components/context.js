// What components share: the translations and, inside a workshop, the console's state and commands.

import { createContext } from 'preact';
import { useContext } from 'preact/hooks';

/**
 * @typedef {object} Host a workshop's `desk`, or the start page
 * @property {I18n} i18n
 * @property {(listener: () => void) => () => void} [subscribe] calls the listener after each render of the page
 */

export const HostContext = createContext(/** @type {Host} */ (/** @type {unknown} */ (null)));

export const useI18n = () => useContext(HostContext).i18n;

export const useDesk = () => /** @type {Desk} */ (useContext(HostContext));
