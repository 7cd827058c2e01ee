// Random choices that a seed repeats.

export function seeded(seed) {
  let state = Math.imul(seed + 1, 0x9e3779b1);
  const below = (n) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * n);
  };
  return { below, chance: (percent) => below(100) < percent, oneOf: (list) => list[below(list.length)] };
}
