// Entry of the worker that verifies a log file.

import { serveJob } from '../recount/worker.js';
import { examine } from './examine.js';

serveJob(({ log, knows }, progress) => examine(log, knows, progress));
