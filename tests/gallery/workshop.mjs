// A sample workshop on its own server, with a facilitator and participants who speak the protocol.

import { upload } from '../images/client.mjs';
import { connect, Facilitator } from '../support/client.mjs';
import { Server } from '../support/server.mjs';
import { GROUPS, titleOf } from './texts.mjs';

const SHORT_ADDRESS = '192.168.1.20:8080';
const LONG_ADDRESS = 'vote.shoe-and-leather-cluster.example.org:8080';
const WIFI = ['--wifi-name', 'Chamber of Commerce Hall 2', '--wifi-password', 'sample-password-2030'];

export class Workshop {
  /** @type {import('../support/client.mjs').Connection[]} */
  #people = [];

  /**
   * @param {{long?: boolean, logos?: import('./logos.mjs').Logo[], groups?: typeof GROUPS}} settings `long` also adds Wi-Fi, an accent
   *   colour and the logos
   */
  static async start({ long = false, logos = [], groups = GROUPS }) {
    const workshop = new Workshop();
    workshop.groups = groups;
    const agenda = {
      ...{ sawt: 1, title: titleOf('workshop', long), languages: ['ar', 'en'], sample: true, groups },
      ...(long && { branding: { accent: '#7a1f3d', logos: logos.map(({ image }) => image) } }),
      items: [{ id: 'welcome', kind: 'slide', title: titleOf('slide', false) }],
    };
    /** Only shown: nothing connects to it. */
    workshop.address = long ? LONG_ADDRESS : SHORT_ADDRESS;
    const args = ['--log', 'memory', '--threads', '1', '--messages-per-10s', '5000', ...(long ? WIFI : [])];
    workshop.server = await Server.start(agenda, [...args, '--public-url', `http://${workshop.address}`]);
    if (long) await upload(workshop.server, ...logos.map(({ file }) => file));
    workshop.desk = await Facilitator.open(workshop.server);
    return workshop;
  }

  /** @param {number} voter */
  groupOf = (voter) => this.groups[voter % this.groups.length]?.id;

  /** @param {number} count of participants */
  async admit(count) {
    const join = (_, at) => connect(this.server, { lang: 'en', group: this.groupOf(at) });
    this.#people = await Promise.all(Array.from({ length: count }, join));
  }

  /** @param {string} command @param {object} [fields] */
  act = (command, fields) => this.desk.act(command, fields);

  /** @param {number} voter @param {object} message @returns {Promise<object>} the receipt */
  async send(voter, message) {
    const answer = await this.#people[voter].request(message);
    if (answer.type !== 'receipt') throw new Error(`${message.type} was refused: ${JSON.stringify(answer)}`);
    return answer;
  }

  /** @param {object} item a vote @param {object[]} ballots one for each voter @param {string} [status] in which to leave it */
  async hold(item, ballots, status) {
    await this.act('add', { what: item });
    await this.act('open', { item: item.id });
    await Promise.all(ballots.map((ballot, at) => this.send(at, { type: 'cast', item: item.id, round: 1, ballot })));
    if (status === 'closed') await this.act('close', { item: item.id });
  }

  async stop() {
    for (const line of [...this.#people, this.desk]) line.close();
    await this.server.stop();
  }
}
