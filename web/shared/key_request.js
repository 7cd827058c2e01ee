// The requests of a page that has a key: the console, the projector and the records page.

import { fetchEncrypted } from './channel.js';
import { whilePending } from './pending.js';

/** @param {string} key @param {string} path @param {RequestInit} [init] */
export const fetchWith = (key, path, init) => whilePending(fetchEncrypted(key, path, init));
