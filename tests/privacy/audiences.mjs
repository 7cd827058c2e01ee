// Everything that each audience can ask a workshop for. A probe returns text, changes nothing and may be repeated.

import { until } from '../support/until.mjs';
import { IMAGE, ITEMS, tokenOf } from './workshop_day.mjs';
import { nameOf, routes } from './routes.mjs';

/** @typedef {import('./world.mjs').World} World */
/** @typedef {{name: string, route?: string, ask: (world: World) => Promise<{status?: number, text: string}>}} Probe */

const VOTER = tokenOf('voter'),
  TABLET = tokenOf('tablet');

/** Pushed on a timer, so two runs get different ones. A `welcome` has the same content, and that is compared. */
const TIMED = ['room', 'beat', 'questions', 'plan'];
/** A client gets the newest of these, and may miss others. */
const SUPERSEDED = ['tally', 'projects'];

/**
 * What makes a request meaningful, by handler or by route. Other routes get only the common query, and `{}` as their body.
 * In both, TOKEN stands for a spare watch link's.
 */
const EXAMPLES = {
  hello: { body: { type: 'hello', role: 'voter', since: 0, questions: true, also: ITEMS, history: true } },
  cast: { body: { type: 'cast', id: 'probe-cast', item: 'priorities', round: 99, ballot: {} } },
  post_question: { body: { type: 'upvote', id: 'probe-upvote', question: 1, on: true } },
  post_roster: { body: { edition: 0, rows: [] } },
  upload_image: { body: { data: IMAGE.data } },
  image: { wildcard: IMAGE.hash },
  'GET /api/watch/*': { wildcard: `TOKEN/images/${IMAGE.hash}` },
  add_watch_link: { body: { label: 'Probe' } },
  revoke_watch_link: { body: { token: 'TOKEN' } },
  prove_growth: { query: 'from=1' },
  prove: { query: 'entry=2' },
  whole_round: { each_round: true },
  download_ballots: { query: 'format=abif' },
};

/** @param {string} audience @param {World} world @returns {{hello?: object, key?: string, cookie?: string, token?: string}} */
function credentialsOf(audience, world) {
  const voter = { role: 'voter', lang: 'en', questions: true, history: true };
  if (audience === 'public') return {};
  if (audience.endsWith('watcher'))
    return { hello: { role: 'stage' }, key: world.links[audience], token: world.links[audience] };
  if (audience in world.links) return { key: world.links[audience] };
  if (audience === 'voter')
    return { hello: { ...voter, token: VOTER }, key: VOTER, cookie: `voter=${VOTER}; joined=1` };
  if (audience === 'tablet')
    return { hello: { ...voter, token: TABLET, key: world.keys.tablet }, key: `${TABLET}~${world.keys.tablet}` };
  const role = audience === 'projector' ? 'stage' : audience;
  return { hello: { role, key: world.keys[role] }, key: world.keys[role] };
}

export class Audience {
  /** @type {Map<World, {listener: any, asker: any}>} */
  #lines = new Map();

  /** @param {string} name @param {boolean} is_compact whether staff ask for a compact welcome */
  constructor(name, is_compact) {
    Object.assign(this, { name, is_compact });
  }

  #hello = (world) => ({ type: 'hello', ...credentialsOf(this.name, world).hello, compact: this.is_compact });

  /** @param {World} world @param {'listener'|'asker'} socket the first only listens, and the second sends the probes */
  async connect(world, socket) {
    const { hello, token } = credentialsOf(this.name, world);
    if (!hello) return;
    this.#lines.set(world, { ...this.#lines.get(world), [socket]: await world.connect(this.#hello(world), token) });
  }

  /** @param {World} world @returns {object[]} all that was pushed to it */
  heard = (world) => this.#lines.get(world)?.listener.messages ?? [];

  /** @param {World} world @param {{type: string}} message */
  say = (world, message) => world.ask(this.#lines.get(world).asker, message);

  /** @param {World} world @returns {Map<string, any>} the last pushed message about each round */
  #newest = (world) =>
    new Map(
      this.heard(world)
        .filter(({ type }) => SUPERSEDED.includes(type))
        .map((message) => [`${message.type} ${message.item} ${message.round}`, message]),
    );

  /**
   * A tally has the previous result until a slow count finishes. The server then sends it again, but not to a watcher
   * whose projector has moved on. The facilitator's records say how many ballots there are: a watcher's own are renewed
   * only by commands, so they lag behind the tallies of an open round.
   * @param {World} world
   */
  async waitForCounts(world) {
    if (!this.#lines.get(world)?.asker) return;
    const isCounted = ({ ballots, since = 0, result, record }) =>
        !result ||
        (ballots + since === record.ballots &&
          (record.status === 'open' || since > 0 || result.turnout.ballots === ballots)),
      talliesNow = async () => {
        const { tallies } = await this.say(world, this.#hello(world)),
          { workshop } = await world.ask(world.desk, {
            type: 'hello',
            role: 'facilitator',
            key: world.keys.facilitator,
          }),
          pushed = this.#newest(world),
          recordOf = ({ item, round }) => workshop.items.find(({ id }) => id === item).rounds[round - 1];
        return tallies
          .flatMap((one) => [one, pushed.get(`tally ${one.item} ${one.round}`) ?? one])
          .map((one) => ({ ...one, record: recordOf(one) }));
      };
    await until(`the ${this.name} has finished counts`, async () => (await talliesNow()).every(isCounted), {
      tell: talliesNow,
    });
  }

  /** @param {World[]} worlds @returns {Probe[]} */
  socketProbes(worlds) {
    if (!credentialsOf(this.name, worlds[0]).hello) return [];
    const probe = (name, ask) => ({ name, ask: async (world) => ({ text: JSON.stringify(await ask(world)) }) });
    return [
      probe('welcome', (world) => this.say(world, { ...this.#hello(world), also: ITEMS })),
      probe('pushed messages', (world) =>
        this.heard(world).filter(({ type }) => type !== 'welcome' && ![...TIMED, ...SUPERSEDED].includes(type)),
      ),
      probe('pushed tallies', (world) => {
        const other = this.#newest(worlds[1 - world.index]);
        return [...this.#newest(world)].filter(([subject, { entry }]) => other.get(subject)?.entry === entry).sort();
      }),
    ];
  }

  /** @param {import('./routes.mjs').Route[]} chosen @param {{item: string, round: number}[]} rounds @returns {Probe[]} */
  routeProbes(chosen = routes, rounds = []) {
    return chosen.flatMap((route) => {
      const {
        body = {},
        query = '',
        wildcard = 'x',
        each_round,
      } = EXAMPLES[nameOf(route)] ?? EXAMPLES[route.handler] ?? {};
      const role = this.name === 'projector' ? 'stage' : '';
      return (each_round ? rounds : [{ item: 'priorities', round: 1 }]).map(({ item, round }) => ({
        name: nameOf(route) + (each_round ? ` ${item}/${round}` : ''),
        route: nameOf(route),
        ask: (world) =>
          world.http(
            route.method,
            `${route.path.replace('*', wildcard)}?item=${item}&round=${round}&role=${role}&lang=en&${query}`,
            { ...credentialsOf(this.name, world), body: route.method === 'POST' ? body : undefined },
          ),
      }));
    });
  }
}
