// An image while a form is open, with its alternative text as typed in one language. Pure.

/** @typedef {import('../../shared/wire.js').Image} Image */
/** @typedef {{image: Image | null, alt: string}} ImageDraft */

/**
 * @param {Image | undefined} image
 * @param {import('../editor/revision.js').Pick} pick
 * @returns {ImageDraft}
 */
export const imageDraft = (image, pick) => ({ image: image ?? null, alt: pick(image?.alt) });

/**
 * Translations of the alternative text are kept as long as the image is.
 * @param {ImageDraft} draft
 * @param {import('../editor/revision.js').Reviser} reviser
 * @returns {Image | undefined}
 */
export function imageOf({ image, alt: typed }, reviser) {
  if (!image) return undefined;
  const { alt: old, ...rest } = image;
  const alt = reviser.text(old, typed);
  return alt ? { ...rest, alt } : rest;
}
