// Keeps a ballot form at its place on the screen while the page is updated. Tabs and notices come and go above it, and the bottom bar
// changes the page's length. A form that moved with them would give a tap to the wrong option.

/** @returns {Element|null} the ballot form that is being filled in */
export const ballotForm = () => document.querySelector('[data-paper]:not([data-sent])');

/** The line about privacy comes and goes inside the form, above its options. @param {Element|null} form */
const liveLineHeight = (form) => form?.querySelector('[data-notice="privacy"]')?.getBoundingClientRect().height ?? 0;

/** @param {HTMLElement} main @param {() => void} update */
export function keepStill(main, update) {
  const form = ballotForm(),
    top = form?.getBoundingClientRect().top ?? 0,
    line_before = liveLineHeight(form);
  update();
  if (!form || form !== ballotForm()) {
    main.style.paddingBlockStart = '';
    document.body.style.minBlockSize = '';
    return;
  }
  const line_now = liveLineHeight(form),
    line_shift = line_before && line_now ? 0 : line_now - line_before,
    shift = form.getBoundingClientRect().top - top + line_shift;
  if (Math.abs(shift) < 1) return;
  // The page scrolls by the same distance. Where it cannot scroll that far, it gets empty space at that end.
  const offset = scrollY + shift - (parseFloat(main.style.paddingBlockStart) || 0);
  main.style.paddingBlockStart = `${Math.max(0, -offset)}px`;
  document.body.style.minBlockSize = `calc(100dvh + ${Math.max(0, offset)}px)`;
  scrollTo(0, offset);
}
