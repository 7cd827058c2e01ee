// The three engines behind one interface: a browser has contexts (each a visitor with a storage of their own), a context has
// pages. SAWT_ENGINES=chromium,webkit runs fewer while something is being worked on.

const launchers = {
  chromium: () => import('./chromium.mjs'),
  firefox: () => import('./firefox.mjs'),
  webkit: () => import('./webkit.mjs'),
};

/** @param {string} engine */
function known(engine) {
  if (!launchers[engine]) throw new Error(`there is no engine ${engine}: ${Object.keys(launchers).join(', ')}`);
  return engine;
}

export const engines = (process.env.SAWT_ENGINES || Object.keys(launchers).join(',')).split(',').map(known);

/**
 * On a busy machine a browser sometimes starts and never answers, so the launch is retried. Nothing else in these tests is.
 * @param {string} engine
 * @param {{scripts?: boolean}} [how] false: switched off, as in the browser's settings
 */
export async function launch(engine, how) {
  const launcher = await launchers[known(engine)]();
  for (let tries = 3; ; tries--) {
    try {
      return await launcher.launch(how);
    } catch (error) {
      if (tries === 1) throw error;
    }
  }
}
