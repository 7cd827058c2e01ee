// Whether Arabic letters are whole on a page. Many of them reach far below their line: a last ي has its two dots there, and a line
// height that is right for Latin puts a frame's edge or the next bar upon them, which makes another letter of it. What is covered is
// found in two pictures of the page, with and without all that is no text; what is cut off, in the measures of the letters.

/** One colour for all text, on white; what stands on the page beside the text is white too, or away. */
const TEXT = `
  *, *::before, *::after { color: #f0f !important; -webkit-text-fill-color: #f0f !important;
    text-decoration-color: transparent !important; background: none !important; border-color: transparent !important;
    box-shadow: none !important; outline-color: transparent !important;
    caret-color: transparent !important; transition: none !important; animation-play-state: paused !important; }
  [data-over] { background: #fff !important; }
  svg, img, canvas { visibility: hidden !important; }`;
const BOXES = `${TEXT}
  [data-ground], [data-ground-before]::before, [data-ground-after]::after { background: #fff !important; }
  [data-edge] { border-color: #fff !important; }`;

const dress = (page, css) =>
  page.eval((rules) => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(rules);
    document.adoptedStyleSheets = rules === '' ? [] : [sheet];
  }, css);

/** Marks what has a ground or an edge that nothing can be read through. */
const markBoxes = (page) =>
  page.eval(() => {
    const hides = (colour) => Number(/rgba\(.*,\s*([\d.]+)\)/.exec(colour)?.[1] ?? 1) > 0.3;
    const has = (style) => hides(style.backgroundColor) || style.backgroundImage !== 'none';
    for (const element of document.querySelectorAll('*')) {
      const style = getComputedStyle(element);
      element.toggleAttribute('data-ground', has(style));
      // What lies over a page on purpose hides the text behind it in both pictures.
      const lies_over = element.matches('dialog[open]') || ['fixed', 'sticky'].includes(style.position);
      element.toggleAttribute('data-over', lies_over && has(style));
      for (const side of ['before', 'after']) {
        const pseudo = getComputedStyle(element, `::${side}`);
        element.toggleAttribute(`data-ground-${side}`, pseudo.content !== 'none' && has(pseudo));
      }
      element.toggleAttribute(
        'data-edge',
        parseFloat(style.borderTopWidth) + parseFloat(style.borderBottomWidth) > 0 && hides(style.borderTopColor),
      );
    }
  });

/** Each Arabic word in view with the box of its ink, and what cuts through it. */
const wordsIn = (page) =>
  page.eval(() => {
    const pen = document.createElement('canvas').getContext('2d');
    const styles = new Map();
    const styleOf = (element) => {
      if (!styles.has(element)) styles.set(element, getComputedStyle(element));
      return styles.get(element);
    };
    const above = (element) => (element ? [element, ...above(element.parentElement)] : []);
    // What lies over a page on purpose: bars that stay while it scrolls, and dialogs.
    const overlays = [...document.querySelectorAll('body *')].filter(
      (element) => element.matches('dialog[open]') || ['fixed', 'sticky'].includes(styleOf(element).position),
    );
    const asking = document.querySelector('dialog[open]:modal');
    const found = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const holder = node.parentElement;
      if (
        !/[\u0621-\u064a]/.test(node.data) ||
        !holder.checkVisibility({ visibilityProperty: true, opacityProperty: true })
      )
        continue;
      const holders = above(holder);
      if (asking && !asking.contains(holder)) continue;
      if (holders.some((element) => element.matches('.visually-hidden, script, option, select, [popover]'))) continue;
      const style = styleOf(holder);
      pen.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
      pen.direction = 'rtl';
      for (const { index, 0: word } of node.data.matchAll(/[\u0621-\u0652]+/g)) {
        const range = document.createRange();
        range.setStart(node, index);
        range.setEnd(node, index + word.length);
        const [box] = range.getClientRects();
        if (!box || box.width < 1) continue;
        const { fontBoundingBoxAscent, actualBoundingBoxAscent, actualBoundingBoxDescent } = pen.measureText(word);
        const baseline = box.top + fontBoundingBoxAscent;
        const ink = {
          left: box.left,
          right: box.right,
          top: baseline - actualBoundingBoxAscent,
          bottom: baseline + actualBoundingBoxDescent,
        };
        if (ink.top < 0 || ink.left < 0 || ink.bottom > innerHeight || ink.right > innerWidth) continue;
        const meets = (element) => {
          const { left, right, top, bottom } = element.getBoundingClientRect();
          return left < ink.right && right > ink.left && top < ink.bottom && bottom > ink.top;
        };
        if (overlays.some((element) => !element.contains(holder) && meets(element))) continue;
        const frame = holders.find((element) => {
          const { overflowY } = styleOf(element),
            { top, bottom } = element.getBoundingClientRect();
          // A list that scrolls cuts what is half in view, and shows it whole a moment later.
          if (!['hidden', 'clip'].includes(overflowY) || baseline > bottom || ink.top < top - 2) return false;
          return ink.bottom > bottom + 0.5;
        });
        // A frame is drawn under its own text, and dots that lie on it cannot be told from it.
        const edge = holders.find((element) => {
          const { borderBottomWidth, borderBottomStyle, borderBottomColor } = styleOf(element),
            inner = element.getBoundingClientRect().bottom - parseFloat(borderBottomWidth);
          const is_seen = borderBottomStyle !== 'none' && !/, 0\)$/.test(borderBottomColor);
          return is_seen && parseFloat(borderBottomWidth) > 0 && baseline < inner && ink.bottom > inner + 0.5;
        });
        const scrolls = holders.some((element) => {
          const { top, bottom } = element.getBoundingClientRect();
          return ['auto', 'scroll'].includes(styleOf(element).overflowY) && (ink.bottom > bottom || ink.top < top);
        });
        if (!scrolls)
          found.push({
            word,
            ink,
            where: `${holder.tagName.toLowerCase()}.${holder.className || holders[1]?.className}`,
            cut: frame ? frame.className || frame.tagName : '',
            meets: edge ? edge.className || edge.tagName : '',
          });
      }
    }
    return found;
  });

/** How many dots of pure text colour each box loses from one picture to the other. */
const lost = (reader, alone, whole, boxes) =>
  reader.eval(
    async (pictures, places) => {
      const [before, after] = await Promise.all(
        pictures.map(async (picture) => {
          const image = await createImageBitmap(await (await fetch(`data:image/png;base64,${picture}`)).blob());
          const pen = new OffscreenCanvas(image.width, image.height).getContext('2d', { willReadFrequently: true });
          pen.drawImage(image, 0, 0);
          return pen;
        }),
      );
      const inked = (pen, { left, top, right, bottom }) => {
        const { data } = pen.getImageData(left, top, Math.ceil(right - left), Math.ceil(bottom - top) + 1);
        let count = 0;
        for (let i = 0; i < data.length; i += 4) if (data[i] > 190 && data[i + 1] < 90 && data[i + 2] > 190) count += 1;
        return count;
      };
      return places.map((box) => inked(before, box) - inked(after, box));
    },
    [alone, whole],
    boxes,
  );

const SPECKS = 3; // fewer dots than this are the edges of letters on another ground

/**
 * What of the Arabic words in view is covered or cut off, one line each.
 * @param {object} page @param {object} reader another page of the same browser, which is empty
 * @returns {Promise<string[]>}
 */
export async function damagedLetters(page, reader) {
  const picture = async (css) => {
    await dress(page, css);
    return (await page.protocol.send('Page.captureScreenshot', { optimizeForSpeed: true })).data;
  };
  await markBoxes(page);
  let words, alone, whole, after;
  // Both pictures must be of the same text: a font may come in between, or a number.
  do {
    words = await wordsIn(page);
    alone = await picture(TEXT);
    whole = await picture(BOXES);
    await dress(page, '');
    after = await wordsIn(page);
  } while (JSON.stringify(words) !== JSON.stringify(after));
  const missing = await lost(
    reader,
    alone,
    whole,
    words.map(({ ink }) => ink),
  );
  return [
    ...new Set(
      words.flatMap(({ word, where, cut, meets }, i) => [
        ...(meets ? [`${word} in ${where} lies on the frame of ${meets}`] : []),
        ...(cut ? [`${word} in ${where} is cut off by ${cut}`] : []),
        ...(missing[i] >= SPECKS ? [`${word} in ${where} is covered`] : []),
      ]),
    ),
  ];
}

/** Options whose text stands far from its number, as it does where its direction is taken for that of the page. @param {object} page @param {string} text of an option in another language than the page */
export const farFromNumber = (page, text) =>
  page.eval((wanted) => {
    const leaves = (root) => [...root.querySelectorAll('*')].filter((element) => element.childElementCount === 0);
    return leaves(document.body)
      .filter((element) => element.textContent === wanted && element.getClientRects().length > 0)
      .filter((element) => !element.closest('.visually-hidden, table'))
      .flatMap((element) => {
        const row = element.closest('[data-option], li');
        // An unnumbered bar keeps an empty cell at the start of its row.
        const isNumber = (each) => each.matches('.bar-number') || /^[\d٠-٩]+$/.test(each.textContent);
        const number = row && leaves(row).find((each) => isNumber(each) && each.getClientRects().length > 0);
        if (!number || number.matches('[data-points]')) return []; // a phone's ballot has no numbers, only points
        const range = document.createRange();
        range.selectNodeContents(element);
        const ink = range.getBoundingClientRect(),
          box = number.getBoundingClientRect();
        const gap = Math.max(ink.left - box.right, box.left - ink.right);
        return gap > 3 * parseFloat(getComputedStyle(element).fontSize)
          ? [`${Math.round(gap)} px in ${element.className}`]
          : [];
      });
  }, text);
