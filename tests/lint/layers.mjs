// Checks the C++ sources: no include points to a higher layer, only server/platform includes system headers, and code
// that writes messages and pages reads a workshop only through the disclosure policy.
// Prints each finding and exits with 1 if there is any. Usage: node tests/lint/layers.mjs [ROOT]

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';

/** @param {string} names */
const publicHeaders = (names) => names.split(' ').map((name) => `include/sawt/${name}.hpp`);

/**
 * Lowest first. A file may include its own layer and those before it. An entry is one file, or one folder without its
 * subfolders. The layers before server/platform cannot reach the operating system at all.
 */
const LAYERS = [
  [
    'server/record',
    ...publicHeaders(
      'canonical group_order languages locales numbers rational refusal text text_input text_stacks detail/plain_json',
    ),
  ],
  ['server/record/counting', ...publicHeaders('counting')],
  [
    'server/record/state',
    'server/record/results',
    'server/record/proof',
    'server/record/explain',
    'include/sawt',
    'include/sawt/detail',
  ],
  ['server/disclosure'],
  ['server/core'],
  ['server/wasm', 'server/wasm/stand_ins', 'server/wasm/stand_ins/openssl'],
  ['server/export', 'server/export/html'],
  ['server/export/docx', 'server/export/ooxml', 'server/export/pptx'],
  ['server/formats'],
  ['server/auth'],
  [
    'server/platform',
    'server/platform/posix',
    'server/platform/linux',
    'server/platform/macos',
    'server/platform/windows',
  ],
  ['server/assets'],
  ['server/export/xlsx'],
  ['server/log'],
  ['server/downloads'],
  ['server/transfer'],
  ['server/workspaces'],
  ['server/desktop'],
  ['server/room'],
  ['server/net'],
  ['server/online'],
  ['server/plain'],
  ['server/hall'],
  ['server/api'],
  ['server/cli'],
];

/** Standard C++ headers have neither a folder nor an extension. */
const STANDARD = /^[a-z_]+$/;

const LIBRARIES = [
  /^(boost|CLI|fmt|nlohmann|openssl|prometheus|spdlog)\//,
  /^(archive|archive_entry|libpq-fe|sodium|sqlite3|utf8proc|xlsxwriter|zlib)\.h$/,
  /^qrcodegen\.hpp$/,
];

/** The parts of Asio that exist on one operating system only. */
const NOT_PORTABLE = /^boost\/asio\/(posix|windows)\//;

/** Generated into the build folder from web/words, or by server/wasm. */
const GENERATED = [
  'dates.inc',
  'languages.inc',
  'locales.inc',
  'plain_words.hpp',
  'report_words.hpp',
  'sentences.inc',
  'unicode_tables.inc',
];

/**
 * The code that writes messages and public pages. It gets the views of server/disclosure, which do not expose the state
 * behind them, so it cannot reach the state unless it names one of the state's types or asks a room for it.
 */
const WRITERS = [/^server\/core\/(?!(decide|sealing)\.)/, /^server\/plain\//, /^server\/hall\/(first|plan)_pages\./];
const STATE_TYPES = [
  /\b(item_state|vote_round|question_board|card_registry|room::room|room_queries|sawt::workshop)\b/,
  /\bworkshop(&|\*|>|::|\.hpp|\s+\w)/, // variables have this name too
];

/** Route handlers ask a room for a view. These ones serve only the facilitator and the administrator. */
const HANDLERS_WITH_STATE = /^server\/api\/api_(cards|lifecycle|roster)\.cpp$/;
const STATE_ACCESS = /(\.|->)\s*state\s*\(/;

/**
 * @param {string} file
 * @returns {number} its index in LAYERS, or -1
 */
function layerOf(file) {
  const own = LAYERS.findIndex((layer) => layer.includes(file));
  return own >= 0 ? own : LAYERS.findIndex((layer) => layer.includes(posix.dirname(file)));
}

/**
 * @param {string} root
 * @param {string} folder
 * @returns {string[]} the C++ files in it and below, relative to the root
 */
function sourcesIn(root, folder) {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory()) return sourcesIn(root, path);
    return /\.(cpp|hpp|h|inc)$/.test(path) ? [path] : [];
  });
}

/**
 * @param {string} root
 * @param {string} file
 * @param {string} name as written between the brackets or quotes
 * @returns {string | undefined} what is wrong with the include
 */
function problemWith(root, file, name) {
  const own = [posix.join(posix.dirname(file), name), posix.normalize(name), posix.join('include', name)].find(
    (path) => path.includes('.') && existsSync(join(root, path)),
  );
  if (own !== undefined) {
    if (layerOf(own) < 0) return 'is in no layer';
    return layerOf(own) > layerOf(file) ? 'is in a higher layer' : undefined;
  }
  const isLibrary = LIBRARIES.some((pattern) => pattern.test(name)) && !NOT_PORTABLE.test(name);
  if (STANDARD.test(name) || isLibrary || GENERATED.includes(name)) return undefined;
  // The headers of server/platform are included everywhere, so they must be portable too.
  if (/^server\/platform\/[^/]+\//.test(file)) return undefined;
  return 'is a system header or an unknown library; use it from a subfolder of server/platform';
}

/**
 * @param {string} source
 * @returns {string} the same lines without comments and literals
 */
const codeOf = (source) =>
  source.replace(/\/\/.*|\/\*[^]*?\*\/|R"(\w*)\([^]*?\)\1"|"(?:\\.|[^"\\\n])*"|(?<!\w)'(?:\\.|[^'\\\n])*'/g, (text) =>
    text.replace(/[^\n]/g, ''),
  );

/**
 * @param {string} file
 * @param {string} code one line, without comments and literals
 * @returns {boolean}
 */
function bypassesPolicy(file, code) {
  if (WRITERS.some((pattern) => pattern.test(file)))
    return [...STATE_TYPES, STATE_ACCESS].some((pattern) => pattern.test(code));
  return file.startsWith('server/api/') && !HANDLERS_WITH_STATE.test(file) && STATE_ACCESS.test(code);
}

const root = process.argv[2] ?? fileURLToPath(new URL('../..', import.meta.url));
const findings = [];
for (const file of [...sourcesIn(root, 'include'), ...sourcesIn(root, 'server')]) {
  if (layerOf(file) < 0) {
    findings.push(`${file}: its folder is missing from the table in tests/lint/layers.mjs`);
    continue;
  }
  const source = readFileSync(join(root, file), 'utf8');
  for (const [index, code] of codeOf(source).split('\n').entries())
    if (bypassesPolicy(file, code))
      findings.push(`${file}:${index + 1}: reads the state past the disclosure policy; use a visible_workshop`);
  for (const [index, line] of source.split('\n').entries()) {
    const name = line.match(/^\s*#\s*include\s*[<"]([^>"]+)[>"]/)?.[1];
    const problem = name && problemWith(root, file, name);
    if (problem) findings.push(`${file}:${index + 1}: ${name} ${problem}`);
  }
}
for (const finding of findings) console.error(finding);
process.exitCode = findings.length > 0 ? 1 : 0;
