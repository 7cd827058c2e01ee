// Holds the meeting of one case of the attendance grid, on the real server.

import assert from 'node:assert/strict';

import { agendaOf } from '../../support/agenda.mjs';
import { call, create, readJson } from '../../support/http.mjs';
import { Page } from '../../support/page.mjs';
import { pileOf } from '../../support/piles.mjs';
import { consoleOf } from '../rounds/session.mjs';
import { MEMBERS, OTHER_BALLOTS, PHONES, PHONE_BALLOTS } from './model.mjs';

const OF_PRESENT = { majority: '2/3', majority_rule: 'at_least', majority_of: 'present' };
const OTHER_CARDS = [PHONES + 1, PHONES + 2];
const PROXY_CARD = PHONES + 3;

const motion = (id, params) => ({
  ...{ id, kind: 'vote', title: `Motion ${id}`, role: 'motion', method: 'plurality', in_favour: 'yes', params },
  options: ['yes', 'no'].map((choice) => ({ id: choice, text: choice })),
});

const agendaFor = ({ cards, members }) =>
  agendaOf([motion('first', {}), motion('second', OF_PRESENT)], {
    settings: { group_limit: 1, ...(cards && { admission: 'cards' }) },
    ...(members && { meeting: { members: MEMBERS, quorum: '1/2', quorum_rule: 'more_than', quorum_of: members } }),
  });

export class Meeting {
  static async open(ready, situation) {
    const workshop = { listen: ready.listen, ...(await create(ready, agendaFor(situation))) },
      meeting = Object.assign(new Meeting(), { workshop, situation, codes: [], phones: [] });
    [meeting.desk, meeting.stage] = await Promise.all(
      ['facilitator', 'stage'].map((role) => Page.open(workshop, { role, key: workshop.keys[role] })),
    );
    meeting.console = consoleOf(meeting.desk, (message) => meeting.send(meeting.desk, message));
    if (situation.cards) await meeting.#issueCards();
    await meeting.wakePhones();
    return meeting;
  }

  async send(page, message) {
    const reply = await page.request(message);
    assert.equal(reply.type, 'receipt', JSON.stringify(reply));
    return { done: true };
  }

  act = (name, members) => this.send(this.desk, { type: 'act', do: name, ...members });

  /** One proxy checks in, and another is named on the list but never comes. */
  async #issueCards() {
    const { channel, proxy } = this.situation;
    await this.act('cards', { count: MEMBERS });
    this.codes = (await readJson(this.workshop, 'cards?first=1')).cards.map(({ code }) => code);
    if (channel === 'paper') for (const card of OTHER_CARDS) await this.act('card_mode', { card, mode: 'paper' });
    const rows = [
      { card: PROXY_CARD, name: 'Sample member', proxy: 'Sample proxy', present: true },
      { card: PROXY_CARD + 1, name: 'Other sample member', proxy: 'Absent sample proxy' },
    ];
    if (proxy) assert.equal((await call(this.workshop, 'roster', { edition: 0, rows })).status, 200);
  }

  async wakePhones() {
    this.phones.forEach((phone) => phone.close());
    const helloOf = (at) => this.phones[at]?.hello ?? { role: 'voter', card: this.codes[at] };
    this.phones = await Promise.all(Array.from({ length: PHONES }, (_, at) => Page.open(this.workshop, helloOf(at))));
  }

  #cast = (page, item, choice) => this.send(page, { type: 'cast', item, round: 1, ballot: { choice } });

  async #useTablet(item) {
    const key = this.desk.state.pages.tablet.url.split('tablet=')[1];
    for (const card of OTHER_CARDS) {
      const tablet = await Page.open(this.workshop, { role: 'voter', key, card: this.codes[card - 1] });
      await this.#cast(tablet, item, 'yes');
      tablet.close();
    }
  }

  /** Opens the vote and casts its ballots. Then phones lock or lose the network, except the first, which is observed. */
  async vote(item) {
    const { channel, phones } = this.situation;
    await this.act('open', { item });
    await Promise.all(PHONE_BALLOTS.map((choice, at) => this.#cast(this.phones[at], item, choice)));
    if (channel === 'tablet') await this.#useTablet(item);
    if (channel === 'paper') await this.act('pile', pileOf(item, Array(OTHER_BALLOTS).fill({ choice: 'yes' })));
    if (channel === 'hands') await this.act('hands', { item, option: 'yes', count: OTHER_BALLOTS });
    if (channel === 'abstentions') await this.act('hands', { item, mode: 'abstain', count: OTHER_BALLOTS });
    const first_away = { awake: PHONES, locked: PHONE_BALLOTS.length - 1, 'cut off': 1 }[phones];
    this.phones.slice(first_away).forEach((phone) => phone.close());
  }

  file = async (name) => Buffer.from(await (await call(this.workshop, name)).arrayBuffer());

  close() {
    [this.desk, this.stage, ...this.phones].forEach((page) => page.close());
  }
}
