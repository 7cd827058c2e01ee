// Entry of the worker that runs Verify now.

import { verify } from '../recount/verify.js';
import { serveJob } from '../recount/worker.js';

serveJob(verify);
