// Entry of the worker that parses PDF files. The library starts listening when it is loaded in a worker.

// @ts-expect-error The package has no types for its worker.
export { WorkerMessageHandler } from 'pdfjs-dist/legacy/build/pdf.worker.mjs';
