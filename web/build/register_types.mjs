// Generates the pages' types of the plan's register from its JSON Schema.

import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

export const SCHEMA_FILE = new URL('../../docs/plan-register.schema.json', import.meta.url);
export const TYPES_FILE = new URL('../shared/register_types.d.ts', import.meta.url);

/** @param {any} schema @param {string} indent */
const commentOn = ({ description }, indent) => (description ? `${indent}/** ${description} */\n` : '');

/** Throws for a kind of schema that it cannot express. @param {any} schema @returns {string} */
function typeOf(schema, indent = '') {
  const { $ref, type, items, properties, required = [], additionalProperties } = schema,
    inner = `${indent}  `;
  if ($ref) return $ref.split('/').pop();
  if (schema.enum) return schema.enum.map((/** @type {string} */ value) => `'${value}'`).join(' | ');
  if (Array.isArray(type)) return type.map((one) => typeOf({ ...schema, type: one }, indent)).join(' | ');
  if (type === 'array') return `Array<${typeOf(items, indent)}>`;
  if (type === 'integer') return 'number';
  if (['string', 'number', 'boolean', 'null'].includes(type)) return type;
  if (type !== 'object') throw new Error(`Unsupported schema: ${JSON.stringify(schema)}`);
  if (!properties) return `Record<string, ${typeOf(additionalProperties, indent)}>`;
  const members = Object.entries(properties).map(
    ([name, one]) =>
      `${commentOn(one, inner)}${inner}${name}${required.includes(name) ? '' : '?'}: ${typeOf(one, inner)};\n`,
  );
  return `{\n${members.join('')}${indent}}`;
}

/** @param {string} schema JSON text */
export const registerTypes = (schema) =>
  [
    '// Generated from docs/plan-register.schema.json by `node web/build/register_types.mjs`. Do not edit.\n',
    ...Object.entries(JSON.parse(schema).$defs).map(
      ([name, one]) => `${commentOn(one, '')}// prettier-ignore\nexport type ${name} = ${typeOf(one)};\n`,
    ),
  ].join('\n');

if (process.argv[1] === fileURLToPath(import.meta.url))
  writeFileSync(TYPES_FILE, registerTypes(readFileSync(SCHEMA_FILE, 'utf8')));
