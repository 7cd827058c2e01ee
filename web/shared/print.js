// Printing that waits for the fonts. WebKit leaves out text whose font is still loading.

/**
 * Loads each font face separately, because WebKit's `fonts.load` takes only the first that matches. A face that fails to load
 * is replaced by a system font, and does not stop the printing.
 * @param {Document} page
 */
export async function loadPrintFonts(page) {
  await Promise.allSettled([...page.fonts].map((face) => face.load()));
}

/** Opens the browser's print dialog for this page. */
export async function printPage() {
  await loadPrintFonts(document);
  print();
}
