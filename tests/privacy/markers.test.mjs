// Plants a marker in every kind of private input, and searches all that each audience gets for the markers that are not for it.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { declaredAudiences } from '../../web/build/download_audiences.mjs';
import { AUDIENCES } from '../../web/records/download_audiences.js';
import { setPlan } from '../plan/plan_fields.mjs';
import { unzipped } from '../plan/word_file.mjs';
import { call } from '../support/http.mjs';
import { Server } from '../support/server.mjs';
import { addLink, addWatchLink, api } from '../workspaces/programme.mjs';
import { Audience } from './audiences.mjs';
import { CIRCLES, markedAgenda, MarkedDay } from './marked_day.mjs';
import { routes } from './routes.mjs';
import { textOf, World } from './world.mjs';

// `export_progress` has only a percentage, and answers late on purpose.
const READING_ROUTES = routes.filter(
  ({ method, handler }) => (method === 'GET' && handler !== 'export_progress') || handler === 'hello',
);

/** The download whose audience each member of the archive shares. The others must have no marker at all. */
const ARCHIVE_MEMBERS = [
  [/\/(report|plan)-\w+\.html$/, 'report.html'],
  [/\.docx$|READ-ME/, 'strategy.docx'],
  [/\.pptx$/, 'slides.pptx'],
  [/\.(xlsx|csv)$/, 'log.xlsx'],
  [/\.jsonl$/, 'log.jsonl'],
];

const circleOf = (path) => (path === 'log.jsonl' ? 'signed log' : AUDIENCES[path]);

/** @param {MarkedDay} day @param {string} text @returns {string[]} the kinds of private input that it has */
function kindsIn({ markers }, text) {
  const whole = `${text}\n${text.replace(/<[^<>]*>/g, '')}`;
  return [...markers.keys()].filter((kind) => markers.get(kind).pattern.test(whole));
}

const leaksIn = (day, text, circle) =>
  kindsIn(day, text).filter((kind) => CIRCLES.indexOf(day.markers.get(kind).circle) > CIRCLES.indexOf(circle));

async function holdDay(t, has_cards) {
  const server = await Server.start(null, ['--public-url', 'http://vote.example.org', '--messages-per-10s', '100000']),
    { id } = await api(server.ready, 'workspaces', { name: 'Sample' }),
    made = await api(server.ready, `workshops?workspace=${id}`, markedAgenda(has_cards)),
    { token } = await addWatchLink(server.ready, made),
    links = { viewer: (await addLink(server.ready, 'viewer', id)).key, watcher: token, spare: token },
    world = new World(0, server.port, { ...made, links });
  t.after(() => (world.close(), server.stop()));
  world.desk = await world.connect({ role: 'facilitator', key: world.keys.facilitator });
  world.keys.tablet = world.desk.welcome.pages.tablet.url.split('=').at(-1);
  const room = ['public', 'voter', 'tablet', 'projector', 'watcher', 'viewer'].map(
    (name) => new Audience(name, has_cards),
  );
  for (const audience of room) for (const socket of ['listener', 'asker']) await audience.connect(world, socket);
  const day = new MarkedDay(world, has_cards);
  await day.run();
  return { world, day, room };
}

/** Whatever a route sends the facilitator as a file, with the archive unpacked. @returns {Promise<{name: string, circle: string, text: string}[]>} */
async function downloadAll(world) {
  const files = [];
  for (const { route, ask } of new Audience('facilitator', false).routeProbes(READING_ROUTES)) {
    const name = route.split('/').at(-1);
    if (name === 'hand-over.zip') continue;
    const { is_file, text } = await ask(world);
    if (!is_file) continue;
    assert.ok(circleOf(name), `declare the audience of ${name} in server/disclosure/download_audience.hpp`);
    files.push({ name, circle: circleOf(name), text });
  }
  const get = (path) => call(world, path);
  for (const name of ['repeat', 'same-group', 'another-group'].map((as) => `agenda.json?as=${as}`))
    files.push({ name, circle: circleOf('agenda.json'), text: await (await get(name)).text() });
  for (const [name, bytes] of unzipped(Buffer.from(await (await get('hand-over.zip')).arrayBuffer()))) {
    const [, download] = ARCHIVE_MEMBERS.find(([pattern]) => pattern.test(name)) ?? [];
    files.push({ name, circle: circleOf(download) ?? 'room', text: textOf(bytes) });
  }
  return files;
}

test('the pages have the audiences of the disclosure policy, and only the report is for publishing', () => {
  assert.deepEqual(AUDIENCES, declaredAudiences(), 'Run: node web/build/download_audiences.mjs');
  assert.deepEqual(
    Object.keys(AUDIENCES).filter((path) => AUDIENCES[path] === 'publishing'),
    ['report.html'],
  );
});

for (const has_cards of [false, true])
  test(`a day ${has_cards ? 'with' : 'without'} voting cards`, async (t) => {
    const { world, day, room } = await holdDay(t, has_cards),
      files = await downloadAll(world),
      textOfFile = (ending) => files.find(({ name }) => name.endsWith(ending)).text,
      get = (path) => world.http('GET', `/api/workshops/CODE/${path}`, { key: world.keys.organiser });

    await t.test('no download has a marker that is not for its audience', () => {
      const leaks = files.flatMap(({ name, circle, text }) =>
        leaksIn(day, text, circle).map((kind) => `${name}: ${kind}`),
      );
      assert.deepEqual(leaks, []);
    });

    await t.test(
      'every declared download was searched, and the search finds every marker but a sealed one somewhere',
      () => {
        const found = files.flatMap(({ text }) => kindsIn(day, text)),
          missed = Object.keys(AUDIENCES).filter((path) => files.every(({ name }) => name !== path));
        assert.deepEqual(
          [...day.markers.keys()].filter((kind) => !found.includes(kind)),
          ['replaced response'], // only a voter's last ballot is decrypted
        );
        assert.deepEqual(missed, ['hand-over.zip']);
      },
    );

    await t.test('no message or page for the room has a marker, and a viewer has only the plan', async () => {
      const leaks = new Set();
      for (const audience of room) {
        const note = (where, text, entry) => {
          for (const kind of kindsIn(day, text)) {
            const is_allowed =
              entry < day.markers.get(kind).public_until || (audience.name === 'viewer' && kind.startsWith('plan '));
            if (!is_allowed) leaks.add(`${audience.name}, ${where}: ${kind}`);
          }
        };
        for (const { name, ask } of [
          ...audience.socketProbes([world]).slice(0, 1),
          ...audience.routeProbes(READING_ROUTES, day.rounds),
        ])
          note(name, (await ask(world)).text, Infinity);
        let entry = 0;
        for (const message of audience.heard(world)) {
          if (message.type === 'change') ({ entry } = message);
          note(message.type, JSON.stringify(message), message.entry ?? entry);
        }
      }
      assert.deepEqual([...leaks], []);
    });

    await t.test('versions and reports lose what was hidden later, and publish nothing private', async () => {
      const leaks = [];
      for (const query of ['as=adopted', 'date=2026-06-30', ...day.fixed_plans]) {
        const is_report = /report|date/.test(query),
          document = is_report ? 'progress.docx' : 'strategy.docx',
          answers = [
            ['register', 'organisers', await get(`register?${query}`)],
            [document, 'organisers', await get(`${document}?${query}&lang=fr`)],
            ...(is_report ? [] : [['report.html', 'publishing', await get(`report.html?${query}`)]]),
            ['plan page', 'room', await world.http('GET', `/plan/CODE?${query}`, {})],
          ];
        for (const [name, circle, { status, text }] of answers) {
          assert.equal(status, 200, `${name}?${query}`);
          leaks.push(...leaksIn(day, text, circle).map((kind) => `${name}?${query}: ${kind}`));
        }
      }
      assert.deepEqual(leaks, []);
    });

    await t.test('the vote log has receipt codes, except beside numbers and profiles', () => {
      for (const name of ['votes.csv', 'votes.xlsx'])
        assert.deepEqual(
          kindsIn(day, textOfFile(name)).filter((kind) => kind.startsWith('receipt')),
          ['poll', 'ideas', 'priorities', 'projects', 'election'].map((item) => `receipt of ${item}`),
        );
    });

    await t.test('the signed log comes with the number of its hidden texts', async () => {
      assert.match(textOfFile('READ-ME.txt'), /Hidden texts that can still be read in log\.jsonl: 8\n/);
      assert.equal((await call(world, 'log.jsonl')).headers.get('sawt-hidden-texts'), '8');
    });

    await t.test('the report has what the organisers added once they publish it', async () => {
      await setPlan(day, { 'strategy:published': 'on' });
      assert.ok(kindsIn(day, (await get('report.html')).text).includes('plan strategy:background'));
    });
  });
