// Functions that run inside a page and read what it draws: positions and lengths from the layout, colours from the computed style.

/**
 * Reads a chart of the projector, or the image made from it, which has no classes. For left-to-right pages.
 * @param {string} selector of what contains the chart @param {Record<string, string>} names of the options, by id
 * @returns {Pick<import('./compare.mjs').Reading, 'rows' | 'text'>}
 */
export function readSvgChart(selector, names) {
  const root = document.querySelector(selector),
    all = (node, wanted) => [...node.querySelectorAll(wanted)],
    boxOf = (node) => node.getBoundingClientRect(),
    centreOf = (node) => ({
      x: (boxOf(node).left + boxOf(node).right) / 2,
      y: (boxOf(node).top + boxOf(node).bottom) / 2,
    }),
    sizeOf = (node) => parseFloat(getComputedStyle(node).fontSize),
    textOf = (nodes) => nodes.map(({ textContent }) => textContent).join(' ');
  const colourOf = (node) => {
    const { fill } = getComputedStyle(node),
      pattern = /#([\w-]+)"?\)/.exec(fill)?.[1];
    return pattern ? getComputedStyle(root.querySelector(`[id="${pattern}"] rect`)).fill : fill;
  };
  /** A bar slides out of a viewport that clips it, so its length is how far its end is from that viewport's origin. */
  function lengthOf(bar) {
    const { x, width } = bar.getBBox(),
      end = new DOMPoint(x + width, 0).matrixTransform(bar.getScreenCTM()),
      start = new DOMPoint(0, 0).matrixTransform(bar.ownerSVGElement.parentNode.getScreenCTM());
    return Math.max(Math.abs(end.x - start.x) * Number(!isUpright(bar)), (start.y - end.y) * Number(isUpright(bar)));
  }
  const isUpright = (bar) => Math.abs(bar.getScreenCTM().b) > 0.01;

  /** A point that was moved aside has a leader line from its true place. */
  function leaderStartOf(group, centre) {
    for (const path of all(group, 'path'))
      for (const [, ...numbers] of path.getAttribute('d').matchAll(/M([\d.]+) ([\d.]+)L([\d.]+) ([\d.]+)/g)) {
        const [start, end] = [0, 2].map((at) =>
          new DOMPoint(Number(numbers[at]), Number(numbers[at + 1])).matrixTransform(path.getScreenCTM()),
        );
        if (Math.hypot(end.x - centre.x, end.y - centre.y) < 2) return start;
      }
    return centre;
  }

  function pointOf(id) {
    const mark = root.querySelector(`[data-point="${id}"] circle`);
    if (!mark) return undefined;
    const group = mark.closest('[data-point]').parentNode.parentNode,
      plane = boxOf(group.querySelector('rect')),
      { x, y } = leaderStartOf(group, centreOf(mark)),
      radius = boxOf(mark).width / 2;
    return {
      x: (x - plane.left - radius) / (plane.width - 2 * radius),
      y: (plane.bottom - radius - y) / (plane.height - 2 * radius),
      colour: colourOf(mark),
    };
  }

  function readRow(row) {
    const id = row.dataset.option,
      texts = all(row, 'text'),
      label = texts.find(({ textContent }) => names[id].startsWith(textContent.replace('…', ''))),
      bar = all(row, 'rect').find((rect) => row.contains(rect.ownerSVGElement)),
      upright = bar !== undefined && isUpright(bar),
      before = upright ? [] : texts.filter((text) => centreOf(text).x < boxOf(label).left),
      after = texts.filter((text) => !before.includes(text) && text.parentNode !== label.parentNode),
      is_tag = (rect) => rect.nextElementSibling && /^tie/i.test(rect.nextElementSibling.textContent),
      parts = all(row, 'rect').filter((rect) => !row.contains(rect.ownerSVGElement) && !is_tag(rect)),
      dot = all(row, 'circle').find((circle) => circle.parentNode.children.length === 1),
      tick = all(row, 'circle + path').length > 0,
      point = pointOf(id);
    const grid = all(row.ownerSVGElement, 'line')
        .filter((line) => boxOf(line).height > boxOf(line).width)
        .map((line) => centreOf(line).x),
      [start, span] = [Math.min(...grid), Math.max(...grid) - Math.min(...grid)],
      length = dot ? centreOf(dot).x - start : bar && lengthOf(bar),
      figure = after.filter((text) => sizeOf(text) >= sizeOf(label)).sort((a, b) => sizeOf(b) - sizeOf(a))[0];
    return {
      id,
      place: upright ? centreOf(bar).x : centreOf(label).y,
      number: textOf(before) || undefined,
      has_no_rank: upright,
      figure: figure?.textContent ?? '',
      text: textOf(after),
      length,
      share: grid.length > 1 && length !== undefined ? length / span : undefined,
      colour: point?.colour ?? (bar && colourOf(bar)),
      parts: parts.map((part) => ({ from: boxOf(part).left, to: boxOf(part).right, colour: colourOf(part) })),
      point,
      is_marked: tick,
    };
  }
  return {
    rows: all(root, '[data-option]')
      .map(readRow)
      .sort((a, b) => a.place - b.place),
    text: textOf(all(root, 'text').filter((text) => !text.closest('[data-option]'))),
  };
}

/**
 * Reads a result made of HTML: a list of bars, or the first table.
 * @param {string} selector of what contains the result @returns {import('./compare.mjs').Reading}
 */
export function readHtmlResult(selector) {
  const root = document.querySelector(selector),
    all = (node, wanted) =>
      [...node.querySelectorAll(wanted)].filter((each) => each.checkVisibility({ visibilityProperty: true })),
    textIn = (node, wanted) => all(node, wanted)[0]?.textContent.trim(),
    boxOf = (node) => node.getBoundingClientRect(),
    colourOf = (node) => getComputedStyle(node)[node instanceof SVGElement ? 'fill' : 'backgroundColor'];

  /** Points are labelled with the number of their row. */
  function pointOf(number) {
    const label = all(root, 'svg.plane text').find(({ textContent }) => textContent === number);
    if (!label) return undefined;
    const mark = label.previousElementSibling,
      { left, top, width, height } = boxOf(mark),
      plane = boxOf(root.querySelector('svg.plane rect'));
    // A point that was moved aside has a leader line from its true place, on a square of 100.
    const index = [...label.parentNode.parentNode.children].indexOf(label.parentNode),
      leader = root.querySelector('svg.plane .leader')?.getAttribute('d').split('M')[index + 1],
      [x, y] = leader?.split(/[ L]/) ?? [];
    if (leader) return { x: x / 100, y: 1 - y / 100, colour: colourOf(mark) };
    return {
      x: (left + width / 2 - plane.left) / plane.width,
      y: (plane.bottom - top - height / 2) / plane.height,
      colour: colourOf(mark),
    };
  }

  function readRow(row) {
    const number = textIn(row, '.bar-number, .badge, th .n') || undefined,
      [track] = all(row, '.bar-track, .row-track, svg.strip'),
      [bar] = all(row, '.bar-fill, .row-track i:not([data-side]), .strip .fill'),
      [median] = all(row, '.strip .box ~ .median'),
      parts = all(row, '.bar-part, .row-track [data-side], .strip .part'),
      length = median ? boxOf(median).left + boxOf(median).width / 2 - boxOf(track).left : bar && boxOf(bar).width,
      point = pointOf(number);
    return {
      id: row.dataset.option,
      number,
      figure: textIn(row, '.bar-count, .row-value') ?? '',
      cells: row.cells && [...row.cells].slice(1).map(({ textContent }) => textContent.trim()),
      text: row.innerText,
      headings: row.closest('table')?.rows[0].innerText,
      length,
      share: length === undefined ? undefined : length / boxOf(track).width,
      colour: point?.colour ?? (bar && colourOf(bar)),
      parts: parts.map((part) => ({ from: boxOf(part).left, to: boxOf(part).right, colour: colourOf(part) })),
      point,
      is_marked: row.innerText.includes('★') || all(row, '.bar-sign').length > 0 || row.matches('.row[data-lead]'),
    };
  }
  const [list] = all(root, '.bars, ol.rows, .outcome-table, table.result');
  return {
    rows: list ? all(list, '[data-option]').map(readRow) : [],
    verdict: textIn(root, '.decision, .decided') ?? '',
    note: all(root, '.chart-note')
      .map(({ textContent }) => textContent)
      .join(' '),
    text: root.innerText,
  };
}

/** The projector's texts around its chart. */
export const readProjectorTexts = () => ({
  verdict: [...document.querySelectorAll('#scene .verdict, #scene .verdict + p:not(.second)')]
    .map(({ innerText }) => innerText)
    .join(' '),
  status: document.querySelector('#scene .status-line').innerText,
});
