// How the votes of a round came, where not all came by phone: "43 phones · 12 hands · 5 on the tablet".

/** @type {readonly (keyof import('./wire.js').Channels)[]} */
const CHANNELS = ['phone', 'hands', 'tablet', 'paper'];

/** @param {import('./i18n.js').I18n} i18n @param {import('./wire.js').Channels | undefined} channels @returns {string} nothing where the server tells of none */
export const channelWords = (i18n, channels = {}) =>
  CHANNELS.filter((channel) => channels[channel])
    .map((channel) => i18n.t(`channel_${channel}`, { n: channels[channel] ?? 0 }))
    .join(' · ');
