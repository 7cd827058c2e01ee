// Retired commands and routes are refused with the name of their replacement, and write nothing.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { call } from '../support/http.mjs';
import { StrategyDay } from './strategy_day.mjs';

test('each retired command and route names its replacement', async (t) => {
  const day = await StrategyDay.open(t);
  await day.whole();
  const before = String(await day.file('log.jsonl')),
    project = { item: 'tables', option: '1-1', base: 0 },
    plan = { base: 0, set: { 'strategy:vision': 'Sample vision' } },
    ideas = { item: 'ideas', options: ['One', 'Another'] };
  for (const [name, members, replacement] of [
    ['plan', plan, 'register'],
    ['project', { ...project, set: { status: 'done' } }, 'register'],
    ['project', { ...project, set: { news: 'Ordered', lead: 'Sample lead' } }, 'register'],
    ['project', { ...project, set: { spent: '300' } }, 'register'],
    ['merge', ideas, 'sort'],
    ['part', ideas, 'sort'],
    ['stands', { item: 'priorities', round: 1 }, 'void'],
  ])
    await assert.rejects(day.desk.act(name, members), new RegExp(`retired.*: use the command ${replacement}\\b`), name);

  for (const [route, body] of [['strategy'], ['strategy', plan], ['projects', { ...project, set: { lead: 'A' } }]]) {
    const response = await call(day.running, route, body);
    assert.equal(response.status, 410, route);
    assert.match((await response.json()).error.text, /retired: use \/api\/workshops\/\d{6}\/register/);
  }
  assert.equal(String(await day.file('log.jsonl')), before);
});
