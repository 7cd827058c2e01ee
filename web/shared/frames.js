/**
 * Runs once the browser has laid out and painted the next frame.
 * @param {(took_ms: number) => void} run is told how long that took
 */
export function afterNextFrame(run) {
  requestAnimationFrame(() => {
    const began = performance.now();
    setTimeout(() => run(performance.now() - began));
  });
}
