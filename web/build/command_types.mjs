// Generates the pages' type `Act` from the server's table of commands. Usage: node web/build/command_types.mjs

import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

export const TABLE_FILE = new URL('../../server/record/state/deeds.cpp', import.meta.url);
export const TYPES_FILE = new URL('../shared/command_types.d.ts', import.meta.url);

/** @typedef {{name: string, members: string[], report_key: string, flags: string[]}} CommandRow */

const ROW = /\{"(\w+)",\s+"([\w ]*)",\s+deed::\w+,\s+target::\w+,\s+"(\w*)"(?:,([\w\s|]+))?\}/g;

/**
 * @param {string} source the C++ file
 * @returns {CommandRow[]}
 * @throws {Error} unless every row was understood
 */
export function readCommandTable(source) {
  const rows = [...source.matchAll(ROW)].map(([, name, members, report_key, flags = '']) => ({
    name,
    members: members.match(/\w+/g) ?? [],
    report_key,
    flags: flags.match(/\w+/g) ?? [],
  }));
  const declared = Number(source.match(/std::array<command_properties, (\d+)>/)?.[1]);
  if (rows.length !== declared)
    throw new Error(`The table declares ${declared} commands, but ${rows.length} were read.`);
  return rows;
}

/** The text of the declaration file. @param {CommandRow[]} rows */
export function commandTypes(rows) {
  const lines = rows
    .filter(({ flags }) => !flags.includes('not_from_console'))
    .map(({ name, members }) => `  ${name}: ${members.map((member) => `'${member}'`).join(' | ') || 'never'};`);
  return `// Generated from server/record/state/deeds.cpp by \`node web/build/command_types.mjs\`. Do not edit.

/** The members that each command takes. */
// prettier-ignore
interface CommandMembers {
${lines.join('\n')}
}

export type CommandName = keyof CommandMembers;
type MemberName = CommandMembers[CommandName];
type MemberValue<Member> = Member extends 'item' ? string : unknown;

/** A command of one of these names. The members of other commands must be absent. */
export type Act<Name extends CommandName = CommandName> = Name extends unknown
  ? { do: Name } & { [Member in MemberName]?: Member extends CommandMembers[Name] ? MemberValue<Member> : undefined }
  : never;
`;
}

if (process.argv[1] === fileURLToPath(import.meta.url))
  writeFileSync(TYPES_FILE, commandTypes(readCommandTable(readFileSync(TABLE_FILE, 'utf8'))));
