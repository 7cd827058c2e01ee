// A word cloud. Its foot says how many words had no room; the table has them.

import { useEffect, useRef, useState } from 'preact/hooks';

import { stacksIn } from '../../shared/stacks.js';
import { useProjector } from '../context.js';
import { SERIES_COUNT } from '../palette.js';
import { Chart, Glide, Invitation, Text } from './chart.jsx';
import { CloudPlacer, sizeWords, wordsOf } from './cloud_layout.js';
import { WEIGHT } from './text_layout.js';

/** @typedef {import('./cloud_layout.js').SizedWord} SizedWord */
/** @typedef {import('./chart.jsx').Box} Box */

const FOOT = 36;
const TASK_MS = 12;
const CHANGES_PER_FRAME = 24;
const ANIMATED_MAX = 80; // more words than these jump to their places

/** A word keeps its colour whatever its rank. @param {string} term */
const seriesOf = (term) =>
  [...term].reduce((hash, letter) => (hash * 31 + letter.charCodeAt(0)) % 9973, 7) % SERIES_COUNT;

/**
 * Places the words in short tasks. A layout that has begun is finished before the newest words are taken up.
 * @param {SizedWord[]} words @param {Box} box
 */
function usePlaces(words, box) {
  const [shown, setShown] = useState({
    words: /** @type {SizedWord[]} */ ([]),
    places: /** @type {import('./cloud_layout.js').Places} */ (new Map()),
  });
  const job = useRef({ placer: /** @type {CloudPlacer | null} */ (null), words, box, done: '', timer: 0 }).current;
  Object.assign(job, { words, box });
  useEffect(() => {
    function start() {
      if (job.timer !== 0) return;
      const taken = job.words,
        key = `${taken.map(({ term, size, width }) => `${term} ${size} ${Math.round(width)}`).sort()} ${job.box.width} ${job.box.height}`;
      if (key === job.done) return;
      const steps = (job.placer ??= new CloudPlacer()).place(taken, job.box);
      const work = () => {
        const until = performance.now() + TASK_MS;
        let step = steps.next();
        while (!step.done && performance.now() < until) step = steps.next();
        job.timer = step.done ? 0 : setTimeout(work);
        if (!step.done) return;
        job.done = key;
        setShown({ words: taken, places: step.value });
      };
      job.timer = setTimeout(work);
    }
    start();
  });
  useEffect(() => () => clearTimeout(job.timer), [job]);
  return shown;
}

/** @typedef {{term: string, text: string, count?: number, x: number, y: number, size: number}} WordProps */

/** @param {WordProps} props */
const Word = ({ term, text, count, x, y, size }) => (
  <Glide x={x} y={y}>
    <g
      class="cloud-word appear"
      style={{ fill: `var(--series-${seriesOf(term)})` }}
      data-option={term}
      data-count={count}
    >
      <Text
        words={{ text, lang: '', dir: 'auto' }}
        lines={[text]}
        y={-0.06 * size}
        size={size}
        weight={WEIGHT.bold}
        align="middle"
      />
    </g>
  </Glide>
);

/** Shaping text is slow, so a new layout of many words is spread over several frames. @param {{words: WordProps[]}} props */
function Words({ words }) {
  const drawn = useRef(/** @type {Map<string, {key: string, node: import('preact').VNode}>} */ (new Map())),
    [pass, redraw] = useState(0);
  const before = drawn.current;
  let changes = 0;
  drawn.current = new Map();
  for (const word of words) {
    const key = `${word.x} ${word.y} ${word.size} ${word.count} ${word.text}`;
    let own = before.get(word.term);
    if (own?.key !== key && ++changes <= CHANGES_PER_FRAME) own = { key, node: <Word key={word.term} {...word} /> };
    if (own) drawn.current.set(word.term, own);
  }
  useEffect(() => {
    const frame = changes > CHANGES_PER_FRAME ? requestAnimationFrame(redraw) : 0;
    return () => cancelAnimationFrame(frame);
  }, [changes, pass]);
  return <>{[...drawn.current.values()].map(({ node }) => node)}</>;
}

/** @param {import('./chart.jsx').ChartProps} props */
export function WordCloud({ told, box }) {
  const { i18n, measure } = useProjector();
  const all = wordsOf(stacksIn(told.item, told)),
    area = { width: box.width, height: box.height - FOOT },
    sized = sizeWords(all, area, measure),
    { words, places } = usePlaces(sized, area);
  // What was hidden meanwhile goes at once, without waiting for the next layout.
  const current = new Map(sized.map(({ term, count }) => [term, count])),
    missing = all.length - sized.length + (told.result.untold ?? 0) + words.length - places.size;
  const placed = words.flatMap(({ term, text }) => {
    const place = current.has(term) && places.get(term);
    return place ? { term, text, count: current.get(term), ...place } : [];
  });
  placed.sort((a, b) => (a.term < b.term ? -1 : 1));
  return (
    <Chart kind="cloud" box={box}>
      <Invitation told={told} box={area} />
      <g
        class="cloud"
        data-crowded={words.length > ANIMATED_MAX ? '' : undefined}
        transform={`translate(${area.width / 2} ${area.height / 2})`}
      >
        <Words words={placed} />
      </g>
      {missing > 0 && (
        <Text
          class="cloud-more soft"
          lines={[i18n.t('cloud_more', { n: missing })]}
          x={box.width}
          y={box.height - FOOT / 2}
          size={28}
          align="end"
        />
      )}
    </Chart>
  );
}
