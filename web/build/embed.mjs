// The packed files as source for the build: an assembler file that takes their bytes into the program, the table that
// finds them by name, and the list of what they were made of.
// @ts-nocheck

import { existsSync, readFileSync, writeFileSync } from 'node:fs';

/** Leaves a file alone that is as it should be, so that the build does not compile it again. */
export function writeIfChanged(path, content) {
  const bytes = Buffer.from(content);
  if (existsSync(path) && readFileSync(path).equals(bytes)) return;
  writeFileSync(path, bytes);
}

const symbol = (file, form) => `sawt_pack_${(file.sameAs ?? file.name).replace(/[^A-Za-z0-9]/g, '_')}_${form}`;

/**
 * A file goes into the program only as gzip, if it has that form; server/assets/find_page.cpp decompresses it.
 * @param {{gzip: Buffer}} file
 */
const storedForm = ({ gzip }) => (gzip.length === 0 ? 'plain' : 'gzip');

const quoted = (text) => `"${text.replace(/["\\]/g, '\\$&')}"`;

/** How each object format names read-only data and C symbols. */
const SECTIONS = [
  '#if defined(__APPLE__)',
  '#define SYMBOL(name) _##name',
  '    .const',
  '#elif defined(_WIN32)',
  '#define SYMBOL(name) name',
  '    .section .rdata,"dr"',
  '#else',
  '#define SYMBOL(name) name',
  '    .section .rodata',
  '#endif',
];

/** pages.S. The etag stands in it so that it changes, and is assembled again, whenever the bytes do. */
export function assembly(files) {
  const lines = ['/* Made by web/pack.mjs. */', ...SECTIONS];
  const take = (file, form, path) => {
    const name = symbol(file, form);
    lines.push('    .balign 16', `    .globl SYMBOL(${name})`, `SYMBOL(${name}):`, `    .incbin ${quoted(path)}`);
  };
  for (const file of files.filter((f) => !f.sameAs)) {
    lines.push('', `/* ${file.name} ${file.etag} */`);
    const form = storedForm(file);
    take(file, form, form === 'gzip' ? `${file.path}.gz` : file.path);
  }
  lines.push('', '#ifdef __ELF__', '    .section .note.GNU-stack,"",%progbits', '#endif', '');
  return lines.join('\n');
}

/** pages.cpp, which implements server/assets/packed_pages.hpp. */
export function table(files) {
  const bytes = (file, form) => (storedForm(file) === form ? `{${symbol(file, form)}, ${file[form].length}}` : '{}');
  const declared = new Set(files.map((file) => symbol(file, storedForm(file))));
  const rows = files.map((file) =>
    [
      `    {${quoted(file.name)}, ${quoted(file.type)},`,
      `     ${bytes(file, 'plain')}, ${bytes(file, 'gzip')}, ${quoted(file.etag)},`,
      `     ${quoted(file.scriptHash)}, ${quoted(file.styleHash)}, ${file.immutable}},`,
    ].join('\n'),
  );
  return `// Made by web/pack.mjs.
#include "server/assets/packed_pages.hpp"

#include <array>

extern "C" {
${[...declared].map((name) => `extern const char ${name}[];`).join('\n')}
}

namespace sawt::net {
namespace {

const std::array<page, ${files.length}> packed{{
${rows.join('\n')}
}};

}  // namespace

std::span<const page> packed_pages() { return packed; }

}  // namespace sawt::net
`;
}

/** pages.d, in the form that make and ninja read. */
export function depfile(target, sources) {
  const escaped = (path) => path.replace(/[ #]/g, '\\$&');
  const list = [...new Set(sources)].sort().map((path) => `  ${escaped(path)}`);
  return `${escaped(target)}: \\\n${list.join(' \\\n')}\n`;
}
