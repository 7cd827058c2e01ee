// The server's route table, read from its source, so that a new route is tested without being listed here.

import assert from 'node:assert/strict';

import { captures, read } from '../docs/manual.mjs';

/** @typedef {{method: string, path: string, role: string, handler: string}} Route `path` has CODE for the join code */

const WORKSHOP = '/api/workshops/CODE/';
const ROW = /\{\s*(get|post|any),\s*(workshop \+ )?("[^"]+"|std::string\(kind\.path\)),\s*(\w+),\s*&api::(\w+)/g;

/**
 * @param {string} source of api.cpp
 * @param {string[]} downloads the paths that the row with `kind.path` stands for
 * @returns {Route[]}
 */
export function parseRoutes(source, downloads) {
  const table = /api::route_table\(\) \{[^]*?\n\}/.exec(source)?.[0] ?? '';
  const rows = [...table.matchAll(ROW)];
  assert.ok(rows.length > 0 && downloads.length > 0, 'the route table was not found');
  assert.equal(rows.length, table.split('&api::').length - 1, 'a row of the route table has an unknown form');
  return rows.flatMap(([, method, prefix, path, role, handler]) =>
    (path.startsWith('"') ? [path.slice(1, -1)] : downloads).map((name) => ({
      method: method === 'post' ? 'POST' : 'GET',
      path: (prefix ? WORKSHOP : '') + name,
      role,
      handler,
    })),
  );
}

/** @type {Route[]} */
export const routes = [
  ...parseRoutes(
    read('server/api/api.cpp'),
    captures(read('server/downloads/downloads.cpp'), /download_kind\{\s*download_format::\w+,\s*"[^"]+",\s*"([^"]+)"/g),
  ),
  // These pages are served before the table is consulted.
  { method: 'GET', path: '/CODE', role: 'anyone', handler: 'first_page' },
  { method: 'GET', path: '/plain/CODE', role: 'anyone', handler: 'plain' },
];

/** @param {Route} route */
export const nameOf = ({ method, path }) => `${method} ${path}`;

/** Handlers that cannot succeed for any audience here, with the reason. They are requested and compared all the same. */
const NEVER_SUCCEED = {
  no_route: 'answers 404',
  app_open: 'exists only in the desktop app',
  connection_test: 'does not exist with a public URL',
  change_keys: 'would lock the audiences out, and answers {}',
  revoke_assistant_link: 'would lock the assistant out, and answers {}',
  replace_agenda: 'is refused once someone has joined',
  update_register: 'answers only with a receipt; the day runs the same command on a socket',
  record_decision: 'needs a review, and answers only with a receipt',
  retired_plan_route: 'answers 410',
  retired_word_file: 'answers 410',
};

/** Whether some audience must get a successful answer, which shows that the request was a meaningful one. @param {Route} route */
export const mustSucceed = ({ role, handler }) => !['admin', 'manager'].includes(role) && !(handler in NEVER_SUCCEED);
