// Lists the program's public names, from its --help and its source. Each pattern must match something, so that a
// refactoring cannot silently empty a list.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';

import { program } from '../support/program.mjs';
import { captures, filesIn, read } from './manual.mjs';

function find(text, pattern) {
  const found = captures(text, pattern);
  assert.ok(found.length > 0, `nothing matches ${pattern}; update tests/docs/interfaces.mjs`);
  return [...new Set(found)];
}

const sources = (...folders) =>
  folders
    .flatMap((folder) => filesIn(`server/${folder}`, '.cpp'))
    .map(read)
    .join('\n');

const strings = (text) => find(text, /"([^"]+)"/g);

export const cliCommands = () => find(sources('cli'), /add_subcommand\(\s*"([\w-]+)"/g);

/** The options that a command's --help lists; without a command, the program's own. */
export function cliOptions(...command) {
  const help = execFileSync(program, [...command, '--help'], { encoding: 'utf8' });
  return find(help, /^ {2,10}((?:-\w, ?)? *--[\w-]+)/gm).flatMap((names) => names.split(/, */));
}

/** Paths and path prefixes that the routers compare with. */
export function paths() {
  const routers = ['api/api.cpp', 'api/porch.cpp', 'net/static_site.cpp'].map((file) => read(`server/${file}`));
  return [
    ...find(routers.join('\n'), /(?:== |_path = |starts_with\(|is_code_under\(path, )"(\/[^"]*)"/g),
    ...find(read('server/api/api.cpp'), /\{(?:get|post|any), "(\/[^"]*?)(?:CODE)?"/g),
    ...find(read('server/net/internet_check.cpp'), /^ +\{"(\/[^"]+)"/gm),
    '/plain',
  ];
}

/** What can follow /api/workshops/CODE/. */
export const workshopRoutes = () => [
  ...find(read('server/api/api.cpp'), /\bworkshop \+ "([^"*]+\*?)"/g).map((path) => path.replace('*', 'HASH')),
  ...find(read('server/downloads/downloads.cpp'), /download_kind\{download_format::\w+, "[^"]+", "([^"]+)"/g),
];

export const exportFormats = () =>
  find(read('server/downloads/downloads.cpp'), /download_kind\{download_format::\w+, "([^"]+)"/g);

export const httpErrors = () => [
  ...find(sources('api') + read('server/api/router.hpp'), /\berror\(\d+, "([\w-]+)"/g),
  ...find(read('server/net/http_error.cpp'), /\{transport_error::\w+, \d+, "([\w-]+)"/g),
];

export const metrics = () => find(read('server/hall/figures.cpp'), /"(sawt_\w+)"/g);

export const clientMessages = () => find(read('server/core/message.cpp'), /\btype == "(\w+)"/g);

export const serverMessages = () =>
  find(
    [
      'core/board_frame',
      'core/frames',
      'core/project_frames',
      'core/question_frames',
      'core/views',
      'room/question_feed',
    ]
      .map((name) => read(`server/${name}.cpp`))
      .join(''),
    /"type"(?::|, )"(\w+)"/g,
  );

/** Only the server writes these; they are log entries but not commands. */
const SERVER_ONLY = ['refused', 'format', 'ask', 'upvote', 'check_in'];

/** Only stored logs have these. */
const RETIRED = ['plan', 'merge', 'part', 'stands'];

export const commands = () =>
  find(read('server/record/state/deeds.cpp'), /^ +\{"(\w+)", "/gm).filter(
    (name) => ![...SERVER_ONLY, ...RETIRED].includes(name),
  );

export const entryTypes = () => [
  ...new Set([...find(read('server/record/state/entry.cpp'), /\btype == "(\w+)"/g), ...SERVER_ONLY]),
];

export const refusals = () => strings(find(read('server/record/refusal.cpp'), /names = \{([^}]+)\}/g)[0]);

/** Each as "REASON CLOSE-CODE". */
export const closeReasons = () =>
  find(read('server/hall/session.cpp'), /^ +\{("[\w-]+", \d{4}), \w+\},/gm).map((pair) => pair.replace(/[",]/g, ''));

/** The allowed fields of each kind of object in an agenda. */
export const agendaObjects = () =>
  find(
    ['agenda', 'agenda_pictures', 'agenda_links', 'agenda_previous', 'agenda_review', 'agenda_meeting']
      .map((name) => read(`server/record/state/${name}.cpp`))
      .join(''),
    /(?:is_object_of\(\s*|agenda_members = )\{([^}]+)\}/g,
  ).map(strings);

/** Each voting method's own parameters, by its name. */
export const methods = () =>
  new Map(
    find(read('server/record/counting/methods.inc'), /^SAWT_METHOD\((.*)/gm).map((line) => [
      line.split(',')[0],
      captures(line, /"([^"]*)"/g)[1].match(/\w+/g) ?? [],
    ]),
  );

/** The parameters that every method takes, as the counting rules list them. */
export const commonParameters = () =>
  find(read('server/record/counting-rules.txt').match(/^COMMON PARAMETERS$[^]*?^BALLOT /m)[0], /^ {2}(\w+) = /gm);
