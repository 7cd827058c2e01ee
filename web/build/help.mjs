// Renders the users' part of the manual in docs/ as the pages under /help/, so that it can be read without the internet.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import Slugger from 'github-slugger';
import MarkdownIt from 'markdown-it';

import { bundle, hashOf, withHashedNames } from './page.mjs';

/** @typedef {{name: string, lang: 'ar' | 'en', title: string, body: string}} Guide `name`: of its file, without .md */

const INDEX = 'README';
/** The index lists the users' pages before this heading. */
const DEVELOPERS = '## For developers';
const IMAGE_TYPES = /** @type {Record<string, string>} */ ({ png: 'image/png', webp: 'image/webp' });

const markdown = new MarkdownIt({ html: true });
const { escapeHtml } = markdown.utils;

/** @param {string} index @returns {string[]} */
const pagesListedIn = (index) => [...new Set([...index.matchAll(/\]\(([\w.-]+)\.md\)/g)].map(([, name]) => name))];

/**
 * A link to a file that is not built in becomes plain text.
 * @param {import('markdown-it').Token[]} tokens of one line @param {string[]} names of the pages @param {Set<string>} images gets those that it shows
 */
function rewriteLinks(tokens, names, images) {
  let is_dropped = false;
  for (const token of tokens) {
    if (token.type === 'image') {
      images.add(String(token.attrGet('src')));
      token.attrSet('src', `/help/${token.attrGet('src')}`);
    }
    if (token.type === 'link_open') {
      const [, target, fragment] = /^([^#]*)(.*)$/.exec(String(token.attrGet('href'))) ?? [],
        name = target.replace(/\.md$/, '');
      is_dropped = !/^(https?:|$)/.test(target) && !names.includes(name);
      if (names.includes(name)) token.attrSet('href', `/help/${name}${fragment}`);
    }
    if (token.type === 'link_open' || token.type === 'link_close') token.hidden = is_dropped;
  }
}

/** @param {string} name @param {string} source @param {string[]} names @param {Set<string>} images @returns {Guide} */
function render(name, source, names, images) {
  const tokens = markdown.parse(source, {}),
    slugs = new Slugger();
  let title = '';
  for (const [at, token] of tokens.entries()) {
    if (token.children) rewriteLinks(token.children, names, images);
    // The content security policy allows no style attribute.
    if (token.attrs) token.attrs = token.attrs.filter(([attribute]) => attribute !== 'style');
    if (token.type !== 'heading_open') continue;
    const heading = (tokens[at + 1].children ?? []).map(({ content }) => content).join('');
    token.attrSet('id', slugs.slug(heading));
    title ||= heading;
  }
  const body = markdown.renderer.render(tokens, markdown.options, {});
  return { name, lang: name.endsWith('.ar') ? 'ar' : 'en', title, body };
}

/** The guides that exist in both languages, and the index. @param {Guide} current @param {Guide[]} all */
function navigation(current, all) {
  const isTranslated = (/** @type {Guide} */ { name, lang }) =>
    lang === 'ar' || all.some((one) => one.name === `${name}.ar`);
  const links = all
    .filter((one) => one.name === INDEX || (one.lang === current.lang && isTranslated(one)))
    .map(
      (one) =>
        `<li><a href="/help/${one.name}" lang="${one.lang}"${one === current ? ' aria-current="page"' : ''}>${escapeHtml(one.title)}</a></li>`,
    );
  return `<nav><ul>${links.join('')}</ul></nav>`;
}

/**
 * @param {string} web the folder web/ @param {Map<string, string>} hashedNames of the fonts
 * @returns {Promise<{files: {name: string, type: string, plain: Buffer, styleHash: string}[], sources: string[]}>}
 */
export async function helpFiles(web, hashedNames) {
  const docs = join(web, '..', 'docs'),
    pathOf = (/** @type {string} */ name) => join(docs, `${name}.md`),
    [index] = readFileSync(pathOf(INDEX), 'utf8').split(DEVELOPERS),
    names = [...pagesListedIn(index), INDEX];
  /** @type {Set<string>} */
  const images = new Set();
  const guides = names.map((name) =>
    render(name, name === INDEX ? index : readFileSync(pathOf(name), 'utf8'), names, images),
  );
  const style = await bundle(web, "@import './help/help.css';", 'css', 'help'),
    css = withHashedNames(style.text, hashedNames);
  const pages = guides.map((guide) => {
    const html = `<!DOCTYPE html>
<html lang="${guide.lang}" dir="${guide.lang === 'ar' ? 'rtl' : 'ltr'}">
<head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(guide.title)}</title><style>${css}</style></head>
<body><main>${guide.body}</main>${navigation(guide, guides)}</body></html>\n`;
    return {
      name: `help/${guide.name}`,
      type: 'text/html; charset=utf-8',
      plain: Buffer.from(html),
      styleHash: hashOf(css),
    };
  });
  const pictures = [...images].map((path) => ({
    name: `help/${path}`,
    type: IMAGE_TYPES[path.replace(/.*\./, '')],
    plain: readFileSync(join(docs, path)),
    styleHash: '',
  }));
  return {
    files: [...pages, ...pictures],
    sources: [...style.sources, ...names.map(pathOf), ...[...images].map((path) => join(docs, path))],
  };
}
