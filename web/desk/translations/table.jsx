/** @param {import('../state/context.js').Desk} desk */
export const openTranslations = (desk) => void desk;
