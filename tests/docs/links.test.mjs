// Links, anchors and cited repository paths in the manual must exist.

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';

import { top } from '../support/packages.mjs';
import { captures, pages, prose, read } from './manual.mjs';

/** The anchors that GitHub gives to a page's headings. */
function anchors(page) {
  const seen = new Map();
  return captures(prose(page), /^#+ (.*)$/gm).map((heading) => {
    const slug = heading
      .toLowerCase()
      .replace(/[^\p{L}\p{M}\p{N} _-]/gu, '')
      .replaceAll(' ', '-');
    const repeats = seen.get(slug) ?? 0;
    seen.set(slug, repeats + 1);
    return repeats === 0 ? slug : `${slug}-${repeats}`;
  });
}

/** The page's internal links, each with the file that it points to. */
function links(page) {
  const text = prose(page).replace(/`[^`\n]*`/g, '');
  return [...captures(text, /\]\(([^)\s]+)/g), ...captures(text, /\b(?:src|href)="([^"]+)"/g)]
    .filter((link) => !/^[a-z]+:/.test(link))
    .map((link) => {
      const [path, anchor] = decodeURI(link).split('#');
      return { link, file: path ? join(dirname(page), path) : page, anchor };
    });
}

const exists = (path) => existsSync(join(top, path));

for (const page of pages) {
  test(`${page}: links resolve`, () => {
    const broken = links(page).filter(
      ({ file, anchor }) => !exists(file) || (anchor && file.endsWith('.md') && !anchors(file).includes(anchor)),
    );
    assert.deepEqual(
      broken.map(({ link }) => link),
      [],
    );
  });

  test(`${page}: cited repository paths exist`, () => {
    const cited = captures(read(page), /(?<![\w./-])((?:docs|include|server|tests|web)\/[\w./-]*\w)/g);
    assert.deepEqual(
      cited.filter((path) => !exists(path) && !path.includes('node_modules')),
      [],
    );
  });
}

test('the README or the index links to every page', () => {
  const linked = [
    'README.md',
    'PROTOCOL.md',
    ...['README.md', 'docs/README.md'].flatMap(links).map(({ file }) => file),
  ];
  assert.deepEqual(
    pages.filter((page) => !linked.includes(page)),
    [],
  );
});
