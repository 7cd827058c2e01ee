// Participants without a page, and what each participant answers.

import assert from 'node:assert/strict';

import { ballotOf } from '../../../web/desk/rehearsal/ballots.js';
import { Connection } from '../../support/client.mjs';
import { localText } from './local_texts.mjs';
import { IDEAS, WORDS } from './texts.mjs';

export class Participant {
  /** @param {{port: number, code: string}} server @param {string} search of the join URL @param {object} hello */
  constructor(server, search, hello) {
    Object.assign(this, { server, search, hello });
  }

  get uses_tablet() {
    return this.hello.key !== undefined;
  }

  async connect() {
    const hello = { role: 'voter', ...this.hello };
    this.connection = await Connection.open(this.server, hello, { search: this.search });
    const answer = await this.connection.waitFor('a welcome', ({ type }) => type === 'welcome' || type === 'bye');
    assert.ok(answer.you && !answer.you.needs_card, `a participant was not admitted: ${JSON.stringify(answer.you)}`);
    if (answer.you.token) this.hello.token = answer.you.token;
  }

  /** @returns {Promise<object>} the receipt */
  async send(message) {
    const answer = await this.connection.request(message);
    assert.equal(answer.type, 'receipt', `${JSON.stringify(message)} was refused: ${answer.text}`);
    return answer;
  }

  leave = () => this.connection?.close();
}

/** All agree on the leading options, and each two neighbours split between the next two, which then tie for the last place. */
function tyingBallot({ method, options, params }, index, is_paired) {
  const seats = params?.seats ?? 1,
    ids = options.map(({ id }) => id);
  const chosen = [...ids.slice(0, seats - 1), ...(is_paired ? [ids[seats - 1 + (index % 2)]] : [])];
  if (chosen.length === 0) return {};
  if (method === 'plurality') return { choice: chosen[0] };
  return method === 'dots' ? { points: Object.fromEntries(chosen.map((id) => [id, 1])) } : { approve: chosen };
}

/** Most want the last options on the ballot, which would lose a tie by order. */
function runoffBallot({ method, options, params: { seats = 1 } }, index) {
  const ids = options.map(({ id }) => id),
    chosen = index % 4 === 3 ? ids.slice(0, seats) : ids.slice(-seats);
  return method === 'plurality' ? { choice: chosen[0] } : { approve: chosen };
}

export const canTie = ({ method, options, params }) =>
  ['plurality', 'approval', 'dots'].includes(method) && options.length > (params?.seats ?? 1);

/** @param {{index: number, group: string | null, is_paired: boolean, local?: string}} who @param {boolean} tie */
export function answerOf({ index, group, is_paired, local }, item, seed, tie) {
  if (tie && canTie(item)) return tyingBallot(item, index, is_paired);
  if (item.runoff_of) return runoffBallot(item, index);
  const id = item.id.replace(/^vote-\w{8}$/, 'quick'); // a quick question's random id must not change the ballots
  const texts = (item.as === 'cards' ? IDEAS : WORDS).map((text) => localText(text, local));
  if (item.params?.reasons) {
    const category = `${index % 3 ? 'for' : 'against'}:${item.reasons[(index + 1) % item.reasons.length].id}`;
    return { words: [texts[(index + 1) % texts.length]], categories: [category] };
  }
  return ballotOf(`${seed}/${index}`, group, { ...item, id }, texts);
}
