// Reads the manual's Markdown. Paths are relative to the repository root.

import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { top } from '../support/packages.mjs';

export const read = (path) => readFileSync(join(top, path), 'utf8');

export const filesIn = (folder, ending) =>
  readdirSync(join(top, folder))
    .filter((name) => name.endsWith(ending))
    .map((name) => `${folder}/${name}`);

export const pages = ['README.md', 'PROTOCOL.md', 'SECURITY.md', 'CHANGELOG.md', ...filesIn('docs', '.md')];

/** The first capture group of every match. */
export const captures = (text, pattern) => [...text.matchAll(pattern)].map((match) => match[1]);

const FENCE = /^ *```(.*)\n([^]*?)^ *```$/gm;

/** A page without its code blocks. */
export const prose = (page) => read(page).replace(FENCE, '');

/** Every JSON code block. `kind` is the word after `json` on the opening fence. */
export const jsonExamples = pages.flatMap((page) =>
  [...read(page).matchAll(FENCE)]
    .map(([, info, text]) => ({ page, language: info.split(' ')[0], kind: info.split(' ')[1], text }))
    .filter(({ language }) => language === 'json'),
);

/** The text under a heading, including its subsections. @param {string} heading with its `#` signs */
export function section(page, heading) {
  const [, rest] = prose(page).split(`\n${heading}\n`);
  if (rest === undefined) throw new Error(`${page} has no heading "${heading}"`);
  return rest.split(new RegExp(`^#{1,${heading.indexOf(' ')}} `, 'm'))[0];
}

/** The body rows of all tables in a text. Each cell is the list of its code spans. */
export const rows = (text) =>
  captures(text, /^\|(.*)\|$(?!\n\|-)/gm).map((row) => row.split('|').map((cell) => captures(cell, /`([^`]+)`/g)));

/** The code spans in one column of all tables in a text. */
export const column = (text, index = 0) => rows(text).flatMap((cells) => cells[index] ?? []);

/** Wraps one item in an agenda. */
export const agendaOf = (item) => ({ sawt: 1, title: 'Example', languages: ['en'], items: [item] });

/** The examples of the kinds `agenda` and `item`, as whole agendas. */
export const exampleAgendas = () =>
  jsonExamples
    .filter(({ kind }) => kind === 'agenda' || kind === 'item')
    .map(({ page, kind, text }) => ({ page, agenda: kind === 'item' ? agendaOf(JSON.parse(text)) : JSON.parse(text) }));

/** The files of the pictures that a page shows. @param {string} page */
export const picturesIn = (page) =>
  captures(prose(page), /!\[[^\]]*\]\(([^)]+)\)/g).map((path) => join(dirname(page), path));
