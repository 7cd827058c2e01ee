// Entry of the worker that reads users' files, so that none can hang the console.

import { serveJob } from '../../recount/worker.js';
import { readDocument, readTable } from './read_document.js';

serveJob((/** @type {import('./file_reader.js').Job} */ { file, table }) =>
  table ? readTable(file, table) : readDocument(file),
);
