// How the votes of a round came, where not all came by phone: "43 phones · 12 hands · 5 on the tablet".

/** @type {readonly (keyof import('./wire.js').Channels)[]} */
const CHANNELS = ['phone', 'hands', 'tablet', 'paper'];

/**
 * In a paper-only round, the tablet's form is only how papers are typed.
 * @param {import('./i18n.js').I18n} i18n @param {import('./wire.js').Channels | undefined} channels @param {{paper?: string}} [round]
 * @returns {string} nothing where the server tells of none
 */
export function channelWords(i18n, channels = {}, round = {}) {
  const { tablet = 0, paper = 0 } = channels,
    counts = round.paper === 'only' ? { ...channels, tablet: 0, paper: paper + tablet } : channels;
  return CHANNELS.filter((channel) => counts[channel])
    .map((channel) => i18n.t(`channel_${channel}`, { n: counts[channel] ?? 0 }))
    .join(' · ');
}
