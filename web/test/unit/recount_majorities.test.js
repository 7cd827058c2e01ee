// Every majority and quorum that the editor offers, for every total up to 60: the recount and the editor's example against integer
// arithmetic. tests/unit/majority_rule_test.cpp does the same for the server.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { MAJORITIES, QUORUMS } from '../../desk/editor/catalogue.js';
import { quorumRules } from '../../desk/editor/quorum_choice.js';
import { made } from '../../recount/commands.js';
import { decisionOf } from '../../recount/decision.js';
import { countRound } from '../../recount/round.js';
import { peopleNeeded } from '../../desk/meeting/rules.js';

const [majorities, quorums] = [MAJORITIES, QUORUMS].map((list) => list.filter(Boolean));
const rooms = Array.from({ length: 60 }, (_, at) =>
  Array.from({ length: at + 2 }, (__, part) => [at + 1, part]),
).flat();
const motion = (params) =>
  made({ method: 'plurality', in_favour: 'a', options: [{ id: 'a' }, { id: 'b' }], params }, {});

function least(share, total, may_equal) {
  const [p, q] = share.split('/').map(Number);
  let votes = 0;
  while (may_equal ? votes * q < total * p : votes * q <= total * p) votes++;
  return votes;
}

function decide(item, in_favour, against, blank, silent, absent) {
  const distinct = [{ choice: 'a', n: in_favour }, { choice: 'b', n: against }, { n: blank }],
    round = {
      ...item.rounds[0],
      distinct,
      non_voters: silent,
      eligible: in_favour + against + blank + silent + absent,
    };
  return decisionOf(item, round, countRound(item, round));
}

for (const majority_of of ['cast', 'present', 'members'])
  test(`majorities of: ${majority_of}`, () => {
    for (const offered of majorities) {
      const [majority, may_equal] = [offered.slice(-3), offered.startsWith('>=')],
        item = motion({ majority, majority_of, majority_rule: may_equal ? 'at_least' : 'more_than' });
      for (const [total, in_favour] of rooms) {
        const rest = total - in_favour,
          part = Math.floor(rest / 4),
          others = {
            cast: [rest, 1, 2, 3],
            present: [rest - 2 * part, part, part, 3],
            members: [rest - 3 * part, part, part, part],
          },
          { is, needed, of } = decide(item, in_favour, ...others[majority_of]),
          votes = least(majority, total, may_equal);
        assert.equal(
          `${is} ${needed} ${of} ${peopleNeeded(majority, total, !may_equal)}`,
          `${in_favour >= votes ? 'adopted' : 'rejected'} ${votes} ${total} ${votes}`,
          `${offered}: ${in_favour} of ${total}`,
        );
      }
    }
  });

test('quorums', () => {
  for (const quorum of quorums) {
    const item = motion(quorumRules(quorum));
    for (const [members, ballots] of rooms.filter(([, part]) => part > 0)) {
      const blank = Math.floor(ballots / 3),
        { is } = decide(item, ballots - blank, 0, blank, 0, members - ballots);
      assert.equal(
        is,
        ballots >= least(quorum.replace('>', ''), members, !quorum.startsWith('>')) ? 'adopted' : 'no-quorum',
        `${quorum}: ${ballots} of ${members}`,
      );
    }
  }
});

test("the server's test has the same rules", () => {
  const source = readFileSync(new URL('../../../tests/unit/majority_rule_test.cpp', import.meta.url), 'utf8');
  for (const list of [majorities, quorums]) assert.ok(source.includes(`{"${list.join('", "')}"}`), String(list));
});
