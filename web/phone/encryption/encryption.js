// The encrypted channel. The page draws its first ballot without it, and sends nothing until it has arrived.

export { fetchEncrypted, openSocketChannel } from '../../shared/channel.js';

/** @param {import('../late.js').Page} page */
export function arrive({ session }) {
  session()?.greet();
}
