// A word cloud. Its foot says how many words had no room; the table has them.

import { useEffect, useLayoutEffect, useMemo, useReducer, useRef, useState } from 'preact/hooks';

import { afterNextFrame } from '../../shared/frames.js';
import { beginPending } from '../../shared/pending.js';
import { stacksIn } from '../../shared/stacks.js';
import { seriesOfTerm } from '../../shared/term_series.js';
import { plainWords } from '../../shared/text_direction.js';
import { useProjector } from '../context.js';
import { Chart, Invitation, Text } from './chart.jsx';
import { CloudPlacer, sizeWords, wordsOf } from './cloud_layout.js';
import { WEIGHT } from './text_layout.js';

/** @typedef {import('./cloud_layout.js').SizedWord} SizedWord */
/** @typedef {import('./chart.jsx').Box} Box */

const FOOT = 36;
const TASK_MS = 10;
const CHANGES = { least: 6, most: 12 }; // of words in one frame
const ANIMATED_MAX = 80; // more words than these jump to their places

/**
 * Places the words in short tasks. A layout that has begun is finished before the newest words are taken up.
 * @param {SizedWord[]} words @param {Box} box
 */
function usePlaces(words, box) {
  const [shown, setShown] = useState({
    words: /** @type {SizedWord[]} */ ([]),
    places: /** @type {import('./cloud_layout.js').Places} */ (new Map()),
  });
  const job = useRef({
    placer: /** @type {CloudPlacer | null} */ (null),
    words,
    box,
    done: '',
    timer: 0,
    end() {},
  }).current;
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
        job.end();
        setShown({ words: taken, places: step.value });
      };
      job.end = beginPending();
      job.timer = setTimeout(work);
    }
    start();
  });
  useEffect(
    () => () => {
      clearTimeout(job.timer);
      job.end();
    },
    [job],
  );
  return shown;
}

/** @typedef {{term: string, text: string, count?: number, x: number, y: number, size: number}} WordProps */

/** @param {WordProps & {is_animated: boolean}} props */
const Word = ({ term, text, count, x, y, size, is_animated }) => (
  <g
    class={is_animated ? 'cloud-word glide appear' : 'cloud-word'}
    style={{ fill: `var(--series-${seriesOfTerm(term)})`, transform: `translate(${x}px, ${y}px)` }}
    data-option={term}
    data-count={count}
  >
    <Text words={plainWords(text)} lines={[text]} y={-0.06 * size} size={size} weight={WEIGHT.bold} align="middle" />
  </g>
);

/**
 * Shaping text is slow, so a new layout of many words is spread over several frames, the more the slower the computer is.
 * @param {{words: WordProps[]}} props
 */
function Words({ words }) {
  const drawn = useRef(/** @type {Map<string, {key: string, node: import('preact').VNode}>} */ (new Map())),
    budget = useRef({ each_frame: CHANGES.least, left: CHANGES.least, is_waiting: false, is_behind: false }).current,
    [, redraw] = useReducer((/** @type {number} */ count) => count + 1, 0);
  const before = drawn.current,
    is_animated = words.length <= ANIMATED_MAX;
  drawn.current = new Map();
  budget.is_behind = false;
  for (const word of words) {
    const key = `${word.x} ${word.y} ${word.size} ${word.count} ${is_animated} ${word.text}`;
    let own = before.get(word.term);
    if (own?.key !== key && budget.left === 0) budget.is_behind = true;
    else if (own?.key !== key) {
      budget.left -= 1;
      own = { key, node: <Word key={word.term} {...word} is_animated={is_animated} /> };
    }
    if (own) drawn.current.set(word.term, own);
  }
  useLayoutEffect(() => {
    if (budget.is_waiting || budget.left === budget.each_frame) return;
    budget.is_waiting = true;
    const end = beginPending();
    afterNextFrame((took_ms) => {
      end();
      const grows = budget.is_behind && took_ms < TASK_MS;
      budget.left = budget.each_frame = grows ? Math.min(CHANGES.most, budget.each_frame * 2) : CHANGES.least;
      budget.is_waiting = false;
      if (budget.is_behind) redraw(undefined);
    });
  });
  return <>{[...drawn.current.values()].map(({ node }) => node)}</>;
}

/** @param {import('./chart.jsx').ChartProps} props */
export function WordCloud({ told, box }) {
  const { i18n, measure } = useProjector();
  const { item, result, round } = told,
    area = useMemo(() => ({ width: box.width, height: box.height - FOOT }), [box]),
    all = useMemo(() => wordsOf(stacksIn(item, { result, round })), [item, result, round]),
    sized = useMemo(() => sizeWords(all, area, measure), [all, area, measure]),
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
      <g class="cloud" transform={`translate(${area.width / 2} ${area.height / 2})`}>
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
