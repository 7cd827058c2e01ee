// A short difference of two texts, for a failure's message.

const LINES_MAX = 8;
const CONTEXT = 50;
const WIDTH = 240;

/** The lines that are not in a longest common subsequence, each after "-" or "+". */
function changedLines(before, after) {
  const common = Array.from({ length: before.length + 1 }, () => new Uint16Array(after.length + 1));
  for (let a = before.length - 1; a >= 0; a--)
    for (let b = after.length - 1; b >= 0; b--)
      common[a][b] = before[a] === after[b] ? common[a + 1][b + 1] + 1 : Math.max(common[a + 1][b], common[a][b + 1]);
  const changes = [];
  for (let a = 0, b = 0; a < before.length || b < after.length;) {
    if (before[a] === after[b]) [a, b] = [a + 1, b + 1];
    else if (b === after.length || (a < before.length && common[a + 1][b] >= common[a][b + 1]))
      changes.push(['-', before[a++]]);
    else changes.push(['+', after[b++]]);
  }
  return changes;
}

function sharedLength(one, other) {
  let length = 0;
  while (length < one.length && one[length] === other[length]) length++;
  return length;
}

/** A long line begins shortly before it leaves the most similar line of the other text. */
export function shortDiff(clean, slipped) {
  const changes = changedLines(clean.split('\n'), slipped.split('\n')),
    lines = changes.slice(0, LINES_MAX).map(([sign, line]) => {
      const shared = changes.map(([other_sign, other]) => (other_sign === sign ? 0 : sharedLength(line, other))),
        start = line.length > WIDTH ? Math.max(0, Math.max(...shared) - CONTEXT) : 0;
      return `${sign} ${start > 0 ? '…' : ''}${line.slice(start, start + WIDTH)}${line.length > start + WIDTH ? '…' : ''}`;
    });
  return [...lines, ...(changes.length > LINES_MAX ? [`and ${changes.length - LINES_MAX} more lines`] : [])].join('\n');
}
