// Draws at most forty times a second, the newest state each time: the first change at once, what follows in step. A slow computer
// draws less often, so that it stays responsive.

const STEP_MS = 50;
const LONGEST_MS = 400; // within `--calm` and `--reveal` of tokens.css, so that no bar comes to rest between two drawings
const REST = 3; // a step is so many times as long as a drawing took
// A drawing that is no long task keeps no key press waiting, so the next one may follow sooner.
const QUICK = { below_ms: 50, step_ms: 25, rest: 1.5 };
const REMEMBERED = 3; // the fastest of these drawings sets the pace, so that one slow drawing delays no other
const HURRY_MS = 500; // the tally that belongs to an act comes a moment after it

/**
 * @param {{now: () => number, setTimeout: (run: () => void, ms: number) => unknown, afterNextFrame: (run: (took_ms: number) => void) => unknown}} env
 * @param {boolean} [shares_thread] with the console, which needs the time more than its small copy of the projector does
 */
export function paced(env, shares_thread = false) {
  let last = -Infinity,
    hurried = -Infinity,
    took = 0,
    recent_ms = /** @type {number[]} */ ([]),
    is_timing = false;

  /** One run is outstanding at most; the caller sees to that. @param {() => void} run */
  function soon(run) {
    const is_quick = !shares_thread && took < QUICK.below_ms,
      rest = env.now() < hurried + HURRY_MS ? 0 : Math.min(LONGEST_MS, took * (is_quick ? QUICK.rest : REST)),
      wait = last + Math.max(is_quick ? QUICK.step_ms : STEP_MS, rest) - env.now();
    if (wait > STEP_MS) env.setTimeout(() => soon(run), STEP_MS);
    else env.setTimeout(() => draw(run), Math.max(0, wait));
  }

  /** Runs between two frames, so that the script and the painting are two short tasks. @param {() => void} run */
  function draw(run) {
    last = env.now();
    run();
    const script_ms = env.now() - last;
    if (is_timing) return; // a hidden page has no frames
    is_timing = true;
    env.afterNextFrame((paint_ms) => {
      recent_ms = [...recent_ms.slice(1 - REMEMBERED), script_ms + paint_ms];
      took = Math.min(...recent_ms);
      is_timing = false;
    });
  }

  return {
    soon,
    /** Something has come that is more than new numbers, and somebody waits to see it. */
    hurry() {
      hurried = env.now();
    },
  };
}

const BUSY_VOTES = 5;
const BUSY_WITHIN_MS = 200;

/**
 * Whether votes arrive so fast that each drawing is itself a small step. Transitions would then only cost time.
 * @returns {(votes: number, now: number) => boolean} to be called with each drawing
 */
export function createBusyMeter() {
  /** @type {{votes: number, at: number}[]} */
  let recent = [];
  return (votes, now) => {
    recent = [
      ...recent.filter(({ at }, index) => now - at <= BUSY_WITHIN_MS || index === recent.length - 1),
      { votes, at: now },
    ];
    const [first] = recent;
    return (votes - first.votes) / Math.max(BUSY_WITHIN_MS, now - first.at) >= BUSY_VOTES / BUSY_WITHIN_MS;
  };
}
