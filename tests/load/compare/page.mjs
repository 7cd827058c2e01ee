// The page of results: where they come from, the goals, and the tables beside the peers.

import { conditions } from './machine.mjs';
import { fanOutTable, goalTable, judged, short } from './tables.mjs';

/** @param {{rounds: Map<string, object>[], goals: object[], sizes: number[][], share: number, others: object, command: string}} of */
export function page({ rounds, goals, sizes, share, others, command }) {
  const lines = judged(goals, rounds),
    missed = lines.filter(({ fails }) => fails).length;
  const busy = `The run took ${short(others.minutes)} minutes. Other programs used ${short(others.others)} cores, and the hypervisor ${short(others.stolen)}.`;
  const parts = [
    '## Setup',
    `\`${command}\`, ${rounds.length} ${rounds.length === 1 ? 'round' : 'rounds'}, ${new Date().toISOString().slice(0, 10)}`,
    [...conditions(), busy].map((line) => `- ${line}`).join('\n'),
    ...(share < 1
      ? [
          `**Only ${short(100 * share)} % of the phones took part, so this tells that the comparison runs, and nothing else.**`,
        ]
      : []),
    '## Goals',
    missed === 0 ? 'All required goals are met.' : `Required goals that are missed: ${missed}.`,
    goalTable(lines),
  ];
  if (sizes.length > 0)
    parts.push(
      '## Broadcast compared with other servers',
      ...sizes.map(([phones, bytes]) => fanOutTable(rounds, phones, bytes)),
    );
  return `${parts.join('\n\n')}\n`;
}
