// Opens the browser's print dialog for the report, where it can be saved as a PDF.

/** @type {HTMLIFrameElement | undefined} */
let frame;

/**
 * The report goes into a frame without scripts. That inherits this page's policy, which allows the report's styles only as a
 * constructed sheet.
 * @param {string} html the report @param {string} name what the browser calls the PDF
 */
export async function printReport(html, name) {
  const [styles, css] = /<style>([^]*?)<\/style>/.exec(html) ?? ['', ''],
    src = URL.createObjectURL(new Blob([html.replace(styles, '')], { type: 'text/html' }));
  frame?.remove();
  const own = (frame = Object.assign(document.createElement('iframe'), {
    src,
    inert: true,
    className: 'visually-hidden',
    title: name,
  }));
  own.dataset.part = 'printed-report';
  own.setAttribute('sandbox', 'allow-same-origin allow-modals');
  await new Promise((loaded) => {
    own.onload = loaded;
    document.body.append(own);
  });
  URL.revokeObjectURL(src);
  const view = /** @type {Window & typeof globalThis} */ (own.contentWindow),
    sheet = new view.CSSStyleSheet();
  sheet.replaceSync(css);
  view.document.adoptedStyleSheets = [sheet];
  await view.document.fonts.load('1em cairo', 'aع').catch(() => {});
  // Chromium names the file after the outer page.
  const { title } = document;
  document.title = view.document.title = name;
  view.print();
  document.title = title;
}
