/** @type {readonly (keyof import('../../shared/wire.js').Lines)[]} */
export const FIELDS = ['strengths', 'weaknesses', 'opportunities', 'threats'];
