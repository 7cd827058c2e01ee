// Renders the pages of a PDF file to canvases with pdf.js. Entry of an on-demand bundle (web/build/desk.mjs).

import { PDFWorker, VerbosityLevel, getDocument } from 'pdfjs-dist/legacy/build/pdf.mjs';

/** The packer adds a hash to both URLs. */
const WORKER_URL = '/m/desk-pdf-worker.js';
const DATA_URL = '/m/pdf/';

/** The page requires Trusted Types. This policy can produce only the worker's URL. */
const policy = /** @type {any} */ (globalThis).trustedTypes?.createPolicy('pdf-worker', {
  createScriptURL: () => WORKER_URL,
});

/** @typedef {{canvas: HTMLCanvasElement | null, context: CanvasRenderingContext2D | null}} Surface */

/** A canvas takes its direction and language from the page, and right-to-left displaces every glyph that pdf.js draws. */
class LeftToRightCanvases {
  /** @param {number} width @param {number} height */
  create(width, height) {
    const canvas = Object.assign(document.createElement('canvas'), { dir: 'ltr', lang: 'en', width, height });
    const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d', { willReadFrequently: true }));
    context.direction = 'ltr';
    return { canvas, context };
  }

  /** An opaque context would allow subpixel text, whose coloured edges suit only this screen. @param {HTMLCanvasElement} canvas */
  getNoAlphaContext(canvas) {
    return canvas.getContext('2d');
  }

  /** @param {Surface} surface @param {number} width @param {number} height */
  reset({ canvas, context }, width, height) {
    if (!canvas || !context) return;
    Object.assign(canvas, { width, height });
    context.direction = 'ltr';
  }

  /** @param {Surface} surface */
  destroy(surface) {
    this.reset(surface, 0, 0);
    Object.assign(surface, { canvas: null, context: null });
  }
}

/**
 * Starts reading a file. `pages` rejects with pdf.js's PasswordException or InvalidPDFException, or with an error named
 * WorkerError. After `close`, which also stops a worker that hangs, pending promises may never settle.
 * @param {Uint8Array} data is transferred to the worker
 */
export function openPdf(data) {
  const port = new Worker(policy?.createScriptURL('') ?? WORKER_URL, { type: 'module' });
  const verbosity = VerbosityLevel.ERRORS;
  const files = new URL(DATA_URL, location.href).href;
  const task = getDocument({
    data,
    worker: PDFWorker.create({ port, verbosity }),
    verbosity,
    CanvasFactory: LeftToRightCanvases,
    useWorkerFetch: true,
    wasmUrl: files,
    standardFontDataUrl: files,
  });
  /** @type {Promise<never>} */
  const failed = new Promise((_, reject) =>
    port.addEventListener('error', () => reject(Object.assign(new Error(), { name: 'WorkerError' }))),
  );
  /** @type {{cancel: () => void} | null} */
  let rendering = null;

  return {
    pages: Promise.race([task.promise, failed]).then((pdf) => pdf.numPages),
    /** @param {number} number from 1 @param {number} longest_px the longer side of the result */
    async render(number, longest_px) {
      const page = await (await task.promise).getPage(number);
      const { width, height } = page.getViewport({ scale: 1 });
      const viewport = page.getViewport({ scale: longest_px / Math.max(width, height) });
      const [across, down] = [viewport.width, viewport.height].map((side) => Math.max(1, Math.round(side)));
      const { canvas } = new LeftToRightCanvases().create(across, down);
      const job = page.render({ canvas, viewport, intent: 'display' });
      // This intent waits for animation frames, which a hidden tab does not get. pdf.js has no public option for that.
      /** @type {any} */ (job)._internalRenderTask._useRequestAnimationFrame = false;
      rendering = job;
      await job.promise;
      rendering = null;
      page.cleanup();
      return canvas;
    },
    close() {
      rendering?.cancel();
      // An orderly shutdown also removes the file's fonts from the page, but a worker that hangs never answers.
      const stop = () => port.terminate();
      task.destroy().then(stop, stop);
      setTimeout(stop, 1000);
    },
  };
}
