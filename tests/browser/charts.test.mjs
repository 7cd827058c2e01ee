// The projector's charts in a page that stays open: their order, size, motion and word cloud.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { violations } from './room/axe.mjs';
import { Stage } from './room/people.mjs';
import { chartRows, outside, press } from './room/pictures.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const texts = (pairs) => pairs.map(([ar, en], at) => ({ id: `o${at}`, text: { ar, en } }));
const PRIORITIES = texts([
  ['مختبر لفحص الجلود', 'Leather testing laboratory'],
  ['دورات تدريب مهني', 'Vocational training'],
  ['معالجة مياه الدباغة', 'Tannery wastewater'],
  ['مركز للتصميم', 'Design centre'],
  ['شراء جماعي للمواد الخام', 'Joint purchasing'],
  ['فتح أسواق للتصدير', 'Export markets'],
  ['مصممون محترفون للورش', 'Professional designers'],
  ['قروض لماكينات CNC', 'Loans for CNC machines'],
  ['تنظيم الاستيراد', 'Fair import rules'],
  ['تأمين صحي للعمال', 'Health insurance'],
  ['علامة تجارية جماعية', 'Collective brand'],
  ['متجر إلكتروني', 'Online shop'],
]);
const GROUPS = texts([
  ['المدابغ', 'Tanneries'],
  ['المصممون', 'Designers'],
  ['الموردون', 'Suppliers'],
  ['المصنعون', 'Makers'],
  ['المعارض', 'Showrooms'],
  ['المستوردون', 'Importers'],
  ['جهات داعمة', 'Public bodies'],
]).map(({ id, text }) => ({ id: `g${id}`, name: text }));

inEachEngine(
  'charts',
  (place) => {
    /** An open vote on the projector, with a voter in each group. */
    async function openVote(t, fields, look) {
      const item = { id: 'v', kind: 'vote', title: 'Sample question', results: 'live', batch: 1, ...fields },
        settings = { group_limit: 1 },
        running = await server(t, {
          sawt: 1,
          title: 'Sample',
          languages: ['en', 'ar'],
          groups: GROUPS,
          settings,
          items: [item],
        }),
        desk = await facilitator(t, running),
        people = await voters(
          t,
          running,
          GROUPS.map(({ id }) => id),
        ),
        stage = await Stage.open(await place.context(t, look), running);
      await stage.page.viewport(1920, 1080);
      await desk.act('open', { item: 'v' });
      await stage.shows({ item: 'v', view: 'results' });
      const cast = (ballotOf) =>
        Promise.all(
          people.map((voter, at) => {
            if (ballotOf(at)) voter.cast('v', ballotOf(at));
            return voter.settled();
          }),
        );
      return { desk, stage, cast };
    }

    test('twelve options keep the ballot’s order, are ranked at the close, and fit one screen with seven groups', async (t) => {
      const { desk, stage, cast } = await openVote(t, {
        method: 'approval',
        params: { seats: 3 },
        options: PRIORITIES,
      });
      await stage.sees('an invitation', () => !!document.querySelector('.invitation'));
      const counts = [1, 5, 0, 7, 3, 0, 0, 5, 0, 0, 6, 2];
      await cast((voter) => ({ approve: PRIORITIES.filter((_, at) => voter < counts[at]).map(({ id }) => id) }));
      for (const command of ['close', 'open']) await desk.act(command, { item: 'v' }); // shows every ballot
      await stage.shows({ status: 'open' });
      await stage.showsCounts(Object.fromEntries(PRIORITIES.map(({ id }, at) => [id, counts[at]])));
      const fits = async (what) => {
        const rows = await chartRows(stage);
        assert.deepEqual(
          [rows.length, rows.filter(({ size }) => size < 31.9), await outside(stage)],
          [12, [], []],
          what,
        );
        return rows;
      };
      const open = await fits('open');
      assert.deepEqual(
        open.map(({ id, rank }) => [id, rank]),
        PRIORITIES.map(({ id }) => [id, undefined]),
      );
      assert.ok(Math.abs(open[1].length / open[3].length - 5 / 7) < 0.01, 'bars are in proportion');

      await desk.act('close', { item: 'v' });
      await stage.sees('the verdict', () =>
        /2 options adopted\. 2 options are tied/.test(document.querySelector('.verdict')?.textContent),
      );
      assert.deepEqual(
        (await fits('closed')).slice(0, 5).map(({ id, rank, outcome, values }) => [id, rank, outcome, ...values]),
        [
          ['o3', '1', 'adopted', '7', '100%'],
          ['o10', '2', 'adopted', '6', '86%'],
          ['o1', '3', 'tied', '5', '71%', 'Tie'],
          ['o7', '3', 'tied', '5', '71%', 'Tie'],
          ['o4', '5', 'other', '3', '43%'],
        ],
      );
      assert.deepEqual(
        await stage.page.eval(() => ['.divider', '.corner'].map((part) => document.querySelectorAll(part).length)),
        [2, 0],
      );

      for (const [lang, theme] of [
        ['en', 'dark'],
        ['ar', 'contrast'],
      ]) {
        await desk.act('show', { view: 'groups', lang, theme, page: 1 });
        await stage.sees(
          'a cell for everyone and each group',
          () => document.querySelectorAll('[role="cell"][data-group]').length === 12 * 8,
        );
        await stage.seesLanguage(lang);
        await fits(`groups in ${lang}`);
        assert.deepEqual(await violations(stage.page), []);
      }
    });

    test('the chart type is the item’s setting, and a reveal builds from last to first unless motion is reduced', async (t) => {
      for (const [chart, still] of [
        [undefined, false],
        ['bars', false],
        ['donut', true],
      ]) {
        const fields = { method: 'plurality', options: PRIORITIES.slice(0, 3), chart },
          { desk, stage, cast } = await openVote(t, fields, { still });
        await cast((voter) => ({ choice: voter < 4 ? 'o2' : voter < 6 ? 'o0' : 'o1' }));
        await desk.act('close', { item: 'v' });
        await stage.sees('the verdict', () => !!document.querySelector('.verdict'));
        await desk.act('show', { view: 'black' });
        await stage.shows({ view: 'black' });
        await stage.page.protocol.send('Animation.setPlaybackRate', { playbackRate: 0 });
        await desk.act('show', { view: 'item', item: 'v' });
        await stage.sees(
          `a chart of ${chart}`,
          (type) => !!document.querySelector(`[data-chart="${type}"]`),
          chart ?? 'columns',
        );
        const starts = await stage.page.eval(() =>
          ['o2', 'o0', 'o1'].map(
            (id) =>
              document.querySelector(`[data-option="${id}"]`).getAnimations()[0]?.effect.getTiming().delay ?? null,
          ),
        );
        assert.deepEqual(starts, still ? [null, null, null] : [700, 350, 0]);
        await stage.page.protocol.send('Animation.setPlaybackRate', { playbackRate: 1 });
        assert.deepEqual(
          (await chartRows(stage)).map(({ values }) => values[0]),
          ['4', '2', '1'],
        );
      }
    });

    test('a word cloud keeps its words in place, shrinks to fit, and counts what has no room', async (t) => {
      const { stage, cast } = await openVote(t, { method: 'words', params: { max_words: 60 } });
      const wordsOf = (voter, count) =>
        Array.from({ length: count }, (_, at) => (at % 2 ? `جودة${voter}x${at}` : `craft${voter}x${at}`));
      const cloud = async (total) => {
        await stage.sees(
          `${total} words are shown or counted`,
          (all) =>
            document.querySelectorAll('.cloud-word').length +
              Number(/\d+/.exec(document.querySelector('.cloud-more')?.textContent) ?? 0) ===
            all,
          total,
        );
        assert.deepEqual(await outside(stage), []);
        return stage.page.eval(() =>
          [...document.querySelectorAll('.cloud-word')].map((word) => {
            const { x, y, width, height } = word.getBoundingClientRect();
            return { term: word.dataset.option, x: x + width / 2, y: y + height / 2, height };
          }),
        );
      };
      await cast((voter) => voter === 0 && { words: wordsOf(0, 20) });
      const first = await cloud(20);
      await cast((voter) => voter === 1 && { words: ['أمل'] });
      const second = await cloud(21),
        moves = first.map(
          ({ term, x, y }) =>
            second.filter((word) => word.term === term).map((word) => Math.hypot(word.x - x, word.y - y))[0],
        );
      assert.ok(moves.filter((move) => move < 150).length >= 16, `words moved by ${moves.map(Math.round)}`);
      await cast((voter) => voter > 1 && { words: wordsOf(voter, 60) });
      const full = await cloud(321);
      assert.ok(full.length > 100 && full.length < 321 && full[0].height < first[0].height);
      await press(stage, 'd', 'KeyD');
      await stage.sees(
        'the table has the words',
        () => document.querySelector('.results').dataset.face === 'table' && !!document.querySelector('[data-row]'),
      );
    });
  },
  ['chromium'],
);
