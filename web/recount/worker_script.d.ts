/** The bundled script of the worker whose entry file the import names, such as `#worker/records/verify_worker.js`. */
export const script: string;
