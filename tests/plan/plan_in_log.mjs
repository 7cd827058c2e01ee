// What a strategy has to say, found in log.jsonl alone: the votes are counted by the independent recount, and their
// provenance links are followed here. Nothing is shared with the program.

import { replay } from '../../web/recount/replay.js';
import { describeVotes } from '../../web/recount/results.js';
import { recount as proof } from '../browser/room/recount.mjs';

/** By voter, or by their place in the list of a sealed round. */
const ballotsThatCount = (/** @type {any[]} */ entries, /** @type {string} */ item) => {
  const last = new Map();
  let isOpen = false;
  for (const entry of entries.filter((one) => one.item === item)) {
    if (entry.type === 'open') isOpen = true;
    if (entry.type === 'close') isOpen = false;
    if (entry.type === 'ballot' && isOpen) last.set(entry.voter, entry.ballot);
    if (entry.type === 'opened') last.set(entry.n, entry.ballot);
  }
  return last;
};

/** @param {string} log */
export function planIn(log) {
  const proven = proof(log),
    { entries } = proven,
    [{ agenda, code }] = entries;
  const items = new Map(
    [...agenda.items, ...entries.filter(({ type }) => type === 'add').map(({ what }) => what)].map((one) => [
      one.id,
      one,
    ]),
  );
  const votes = new Map(describeVotes(replay(log)).map(({ id, rounds }) => [id, rounds.at(-1)]));
  const optionsOf = (id) => items.get(id).options ?? [];
  const named = (item, option) => optionsOf(item).find(({ id }) => id === option).text;
  const grewFrom = (option, item, id) =>
    (option.from ?? []).some((source) =>
      source.item === item
        ? source.options.includes(id)
        : optionsOf(source.item).some((one) => source.options.includes(one.id) && grewFrom(one, item, id)),
    );
  const adopted = (item) => votes.get(item)?.result.decision.options ?? [];
  const lines = [...items.values()].flatMap((one) => Object.values(one.lines ?? {}).flat());
  const answered = (option) => lines.filter(({ id }) => option.answers?.includes(id)).map(({ text }) => text);
  const names = new Map(
    entries.filter(({ type, name }) => type === 'join' && name).map((one) => [one.participant, one.name]),
  );

  const tables = [...items.values()].find(({ method }) => method === 'sheets');
  const handedIn = tables ? [...ballotsThatCount(entries, tables.id).values()] : [];
  const ballots = ['first', 'helpers'].map((item) => (items.has(item) ? [...ballotsThatCount(entries, item)] : []));
  const projectsOf = (table) =>
    (handedIn.find((ballot) => ballot.table === table.id)?.sheets ?? []).map((sheet, at) => {
      const id = `${table.id}-${at + 1}`,
        standsFor = (item) => (items.has(item) ? optionsOf(item) : []).find((one) => grewFrom(one, tables.id, id))?.id;
      const [votedFor, helped] = ['first', 'helpers'].map((item, i) => {
        const option = standsFor(item);
        return option
          ? ballots[i].filter(([, ballot]) => ballot.approve?.includes(option)).map(([voter]) => voter)
          : [];
      });
      const { costs } = tables.params,
        band = sheet.cost && sheet.cost.charCodeAt(0) - 97;
      return {
        ...sheet,
        id,
        cost: sheet.cost && { above: costs[band - 1] ?? 0, upto: costs[band] },
        votes: votedFor.length,
        helpers: helped.map((voter) => names.get(voter)),
        chosen: adopted('first').includes(standsFor('first')),
      };
    });
  const projectsFor = (item, id) =>
    (tables?.options ?? []).filter((table) => grewFrom(table, item, id)).flatMap(projectsOf);
  const chosenFirst = (projects) => projects.sort((a, b) => Number(b.chosen) - Number(a.chosen) || b.votes - a.votes);

  const decided = votes.get('priorities');
  const objectives = adopted('priorities').map((id) => {
    const option = optionsOf('priorities').find((one) => one.id === id);
    const points = [...ballotsThatCount(entries, 'priorities').values()].map((ballot) => ballot.points ?? {});
    const all = points.flatMap((one) => Object.values(one)).reduce((a, b) => a + b, 0);
    return {
      text: option.text,
      ballots: points.length,
      sources: (option.from ?? []).flatMap((source) => source.options),
      share: points.reduce((sum, one) => sum + (one[id] ?? 0), 0) / all,
      people: points.filter((one) => one[id] > 0).length,
      ideas: (option.from ?? []).flatMap((source) => source.options).length,
      answers: answered(option),
      projects: chosenFirst(projectsFor('priorities', id)),
    };
  });
  for (const table of tables?.options ?? [])
    if (!table.from)
      objectives.push({
        text: table.text,
        people: 0,
        ideas: 0,
        sources: [],
        answers: answered(table),
        projects: chosenFirst(projectsOf(table)),
      });

  objectives.forEach(({ projects }, at) => projects.forEach((one, i) => (one.number = `${at + 1}.${i + 1}`)));
  const projects = objectives.flatMap((one) => one.projects),
    anyChosen = projects.some(({ chosen }) => chosen);
  const counted = projects.filter(({ chosen }) => chosen || !anyChosen);
  const lacks = (key, member) => counted.filter((one) => !one[member]).map((one) => [key, one.what]);
  const known = new Set(objectives.flatMap((one) => one.answers));
  const isLinked = [...items.keys()].some((id) => optionsOf(id).some(({ answers }) => answers));
  const taken = new Set(
    [...items.values()].flatMap((one) =>
      (one.options ?? []).flatMap((option) => (option.from ?? []).flatMap((source) => source.options)),
    ),
  );
  return {
    code,
    agenda,
    entries,
    voters: new Set(entries.filter(({ type }) => type === 'join').map((one) => one.participant)).size,
    opened: entries.find(({ type }) => type === 'open')?.at,
    objectives,
    projects: counted,
    money: tables?.params.money,
    open: [
      ...objectives.filter((one) => tables && one.projects.length === 0).map(({ text }) => ['no_project', text]),
      ...lacks('no_lead', 'lead'),
      ...lacks('no_date', 'by'),
      ...lacks('no_cost', 'cost'),
      ...(decided?.result.decision.open ?? []).map((id) => ['tied', named('priorities', id)]),
      ...[...votes]
        .filter(([, one]) => one.status === 'closed' && one.ballots === 0)
        .map(([id]) => ['no_ballots', items.get(id).title]),
      ...lines
        .filter(({ id, text }) => isLinked && /^[wt]/.test(id) && !known.has(text))
        .map(({ text }) => ['unanswered', text]),
    ],
    left: Object.entries(votes.get('ideas')?.result.scores ?? {}).map(([term]) => term),
    spellings: Object.values(votes.get('ideas')?.result.spellings ?? {}),
    taken,
    votes: [...votes]
      .filter(([id]) => items.get(id).method !== 'sheets')
      .map(([id, vote]) => ({
        ...vote,
        ...items.get(id),
        number: [...votes.keys()].indexOf(id) + 1,
        check: proven.check(id),
        adopted: adopted(id),
      })),
  };
}
