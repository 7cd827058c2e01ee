/** @param {import('../state/context.js').Desk} desk @param {string | null} after */
export const openPasteAgenda = (desk, after) => void [desk, after];
