// What the page's one polite status region says, and when: the newest sentence wins, and a listener hears at most one
// every ten seconds. Pure: the time comes in.

const GAP_MS = 10_000; // WCAG 4.1.3 practice: summarise, do not stream

export class Announcer {
  #last = -Infinity;
  /** @type {string|null} */
  #waiting = null;
  #said = '';
  #phase = '';
  /** Whether the sentence that was said, and the one that waits, are a participant's words. */
  #quoted = { said: false, waiting: false };

  /**
   * @param {string} sentence
   * @param {number} now milliseconds
   * @param {boolean} [is_quoted] a participant wrote it. It may be hidden later, so it is removed as soon as it leaves the screen
   * @param {string} [phase] the vote's status. When it changes, the last sentence is no longer true, and is removed
   * @returns {string|null} what to say now, if anything; '' empties the region
   */
  offer(sentence, now, is_quoted = false, phase = '') {
    const is_outdated = phase !== this.#phase;
    this.#phase = phase;
    if (sentence === (this.#waiting ?? this.#said)) return this.due(now);
    const must_clear = this.#quoted.said || is_outdated;
    this.#waiting = sentence;
    this.#quoted = { said: false, waiting: is_quoted };
    return this.due(now) ?? (must_clear ? '' : null);
  }

  /** @param {number} now milliseconds */
  due(now) {
    if (this.#waiting === null || now - this.#last < GAP_MS) return null;
    const sentence = this.#waiting;
    this.#last = now;
    this.#said = sentence;
    this.#quoted.said = this.#quoted.waiting;
    this.#waiting = null;
    return sentence;
  }

  /** How long until something that waits may be said; null when nothing waits. @param {number} now milliseconds */
  wait(now) {
    return this.#waiting === null ? null : Math.max(0, GAP_MS - (now - this.#last));
  }
}
