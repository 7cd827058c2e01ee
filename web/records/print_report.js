// Shows a report in a frame, and opens the browser's print dialog for it, where it can be saved as a PDF.

import { loadPrintFonts } from '../shared/print.js';

/** @type {HTMLIFrameElement | undefined} */
let frame;

/**
 * The frame runs no scripts. It inherits this page's policy, which allows the report's styles only as a constructed sheet.
 * @param {HTMLIFrameElement} own not yet in the page @param {string} html @param {Element} parent
 */
export async function showInFrame(own, html, parent) {
  const [styles, css] = /<style>([^]*?)<\/style>/.exec(html) ?? ['', ''],
    src = URL.createObjectURL(new Blob([html.replace(styles, '')], { type: 'text/html' }));
  own.src = src;
  own.setAttribute('sandbox', 'allow-same-origin allow-modals');
  await new Promise((loaded) => {
    own.onload = loaded;
    parent.append(own);
  });
  URL.revokeObjectURL(src);
  const view = /** @type {Window & typeof globalThis} */ (own.contentWindow),
    sheet = new view.CSSStyleSheet();
  sheet.replaceSync(css);
  view.document.adoptedStyleSheets = [sheet];
  return view;
}

/** @param {string} html the report @param {string} name what the browser calls the PDF */
export async function printReport(html, name) {
  frame?.remove();
  frame = Object.assign(document.createElement('iframe'), { inert: true, className: 'visually-hidden', title: name });
  frame.dataset.part = 'printed-report';
  const view = await showInFrame(frame, html, document.body);
  await loadPrintFonts(view.document);
  // Chromium names the file after the outer page.
  const { title } = document;
  document.title = view.document.title = name;
  view.print();
  document.title = title;
}
