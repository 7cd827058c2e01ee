// Functions that run inside a page. Each is sent as source text, so it can use nothing from outside itself.

/**
 * The texts that a person can read on the page, and what is wrong with their layout.
 * @param {{address: string, is_fixed: boolean, changing: string}} rules `is_fixed`: the page cannot scroll; `changing`: a selector
 *   of what differs from one moment or one tab to the next
 * @returns {{texts: string[], faults: string[], placeholders: string[]}}
 */
export function readPage({ address, is_fixed, changing }) {
  const KEY = /[A-Za-z\d+/]{44,}/g;
  const NUMBER = /[\d٠-٩۰-۹]+(?:[.,:٫٬\u00a0\u202f][\d٠-٩۰-۹]+)*|\b[\dA-Z]{4}-[\dA-Z]{4}\b/g;
  const PLACEHOLDER = /\{\w+\}|[«“][\s\u2066-\u2069]*[»”]|\u2068\u2069|\b(undefined|null|NaN)\b|\[object /;
  const texts = [],
    faults = new Set(),
    placeholders = [],
    lines = [];
  const root = document.querySelector('dialog:modal') ?? document.body;
  const nameOf = (element) => {
    const named = element.closest('[class]') ?? element;
    return `${named.localName}.${named.classList[0] ?? ''}`;
  };
  const intersect = (a, b) => ({
    left: Math.max(a.left, b.left),
    right: Math.min(a.right, b.right),
    top: Math.max(a.top, b.top),
    bottom: Math.min(a.bottom, b.bottom),
  });
  const measures = ({ left, right, top, bottom }, least) => right - left > least && bottom - top > least;

  /** `clip`: outside it, content is lost. `view`: what is visible without scrolling. `layer`: what it floats in. */
  const frames = new Map();
  function frameOf(element) {
    if (frames.has(element)) return frames.get(element);
    const screen = { left: 0, right: innerWidth, top: 0, bottom: innerHeight };
    const all = { left: -Infinity, right: Infinity, top: -Infinity, bottom: Infinity };
    if (element === document.body)
      return is_fixed ? { clip: screen, view: screen } : { clip: { ...all, left: 0, right: innerWidth }, view: all };
    const style = getComputedStyle(element),
      frame = { ...frameOf(style.position === 'fixed' ? document.body : element.parentElement) };
    if (!['inline', 'contents'].includes(style.display)) {
      const box = element.getBoundingClientRect();
      for (const [overflow, start, end] of [
        [style.overflowX, 'left', 'right'],
        [style.overflowY, 'top', 'bottom'],
      ]) {
        if (overflow === 'visible') continue;
        const band = { ...all, [start]: box[start], [end]: box[end] },
          scrolls = !is_fixed && ['auto', 'scroll'].includes(overflow);
        frame.view = intersect(frame.view, band);
        frame.clip = scrolls ? { ...frame.clip, [start]: -Infinity, [end]: Infinity } : intersect(frame.clip, band);
      }
      // An ellipsis says that there is more, but enough must be left to recognise the text.
      if (style.textOverflow === 'ellipsis' || style.webkitLineClamp !== 'none')
        frame.is_shortened = box.width > 5 * parseFloat(style.fontSize);
    }
    if (style.clipPath.startsWith('inset(50%')) frame.is_hidden = true;
    if (['fixed', 'sticky'].includes(style.position)) frame.layer = element;
    frames.set(element, frame);
    return frame;
  }

  /** The boxes of a part of a text, without the empty space that the font keeps above and below its letters. */
  function boxesOf(node, from, to, size) {
    const range = document.createRange();
    range.setStart(node, from);
    range.setEnd(node, to);
    return [...range.getClientRects()]
      .filter(({ width }) => width > 0.5)
      .map(({ left, right, top, height }) => {
        const middle = top + height / 2;
        return { left, right, top: middle - 0.3 * size, bottom: middle + 0.3 * size };
      });
  }
  const lineCount = (boxes) => new Set(boxes.map(({ top }) => Math.round(top / 4))).size;

  // The projector's buttons float above it while the pointer moves, which a browser can report without any input.
  const POINTER_TOOLS = '.tools';
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const element = node.parentElement,
      text = node.data.trim();
    if (text === '' || !element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
    if (PLACEHOLDER.test(text)) placeholders.push(`${nameOf(element)} says "${text}"`);
    const frame = frameOf(element),
      size = parseFloat(getComputedStyle(element).fontSize) * Math.abs(element.getScreenCTM?.().d ?? 1);
    if (frame.is_hidden || element.closest(`.visually-hidden, select, textarea, ${POINTER_TOOLS}`)) continue;
    const boxes = boxesOf(node, node.data.indexOf(text), node.data.indexOf(text) + text.length, size);
    if (boxes.length === 0) continue;
    const report = (what) => faults.add(`${nameOf(element)} ${what}: "${text.slice(0, 50)}"`);

    const { clip } = frame;
    const is_clipped = boxes.some(
      ({ left, right, top, bottom }) =>
        left < clip.left - 2 || right > clip.right + 2 || top < clip.top - 2 || bottom > clip.bottom + 2,
    );
    if (is_clipped && !frame.is_shortened) report('is clipped');
    else if (!element.closest(changing)) texts.push(text);

    // A signing key is wider than a phone, and its digits are not numbers.
    const numbers = node.data.replace(KEY, (key) => 'k'.repeat(key.length)).matchAll(NUMBER),
      tokens = [...numbers].map((found) => [found.index, found[0].length]);
    if (node.data.includes(address)) tokens.push([node.data.indexOf(address), address.length]);
    if (lineCount(boxes) > 1 && tokens.some(([at, length]) => lineCount(boxesOf(node, at, at + length, size)) > 1))
      report('breaks a number or an address');
    if (lineCount(boxes) >= 5 && lineCount(boxes) >= 0.8 * text.split(/\s+/).length) report('has one word per line');

    for (const box of boxes) lines.push({ element, layer: frame.layer, box: intersect(box, frame.view), report });
  }

  const objects = [...root.querySelectorAll('img, .qr, button, input:not([type=radio], [type=checkbox], [type=file])')]
    .filter((element) => element.checkVisibility({ visibilityProperty: true, opacityProperty: true }))
    .filter((element) => !frameOf(element).is_hidden && !element.closest(POINTER_TOOLS))
    .map((element) => {
      const { layer, view } = frameOf(element.parentElement);
      return { element, layer: frameOf(element).layer ?? layer, box: intersect(element.getBoundingClientRect(), view) };
    });
  // On a page that scrolls, what floats above it covers nothing for good.
  const covers = (one, other) =>
    (is_fixed || one.layer === other.layer) &&
    !other.element.contains(one.element) &&
    one.element !== other.element &&
    measures(intersect(one.box, other.box), 3);
  for (const line of lines) {
    const other = [...lines, ...objects].find((each) => covers(line, each));
    if (other) line.report(`overlaps ${nameOf(other.element)}`);
  }
  for (const image of objects.filter(({ element }) => element.matches('img, .qr'))) {
    const other = objects.find((each) => each.element.matches('img, .qr') && covers(image, each));
    if (other) faults.add(`${nameOf(image.element)} overlaps ${nameOf(other.element)}`);
  }
  return { texts, faults: [...faults], placeholders };
}

/** What the console's next key would do. */
export function readConsole() {
  const main = document.querySelector('.acts-main > .button');
  const isShown = (selector) => document.querySelector(selector)?.checkVisibility() === true;
  return {
    entry: Number(document.body.dataset.entry),
    item: document.querySelector('[data-item-now]')?.dataset.itemNow,
    next: main?.dataset.act,
    is_busy: main?.ariaBusy === 'true',
    moves_past_poll: main?.dataset.act === 'next' && !!document.querySelector('[data-act="leave-open"]'),
    is_armed: isShown('[data-act="cancel-close"]'),
    is_carrying: isShown('.next-ballot'),
    asks_about_tie: isShown('.next-ballot-row[data-asked]'),
    offers_runoff: isShown('[data-act="carry-again"]'),
    dialog: document.querySelector('dialog[open]')?.dataset.dialog,
  };
}
