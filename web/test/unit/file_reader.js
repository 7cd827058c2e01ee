// Gives Node.js the part of the browser's FileReader that the pages use. As the File API specifies, a byte-order mark overrides the
// encoding that was asked for. tests/browser/cards_console.test.mjs checks the same in a browser.

const MARKED = { fffe: 'utf-16le', feff: 'utf-16be' };

globalThis.FileReader ??= class {
  async readAsText(blob, encoding) {
    const bytes = Buffer.from(await blob.arrayBuffer());
    this.result = new TextDecoder(MARKED[bytes.toString('hex', 0, 2)] ?? encoding).decode(bytes);
    this.onload();
  }
};
