// Runs cases on this build and the reference in turn, and repeats those whose verdict is in doubt.

import { failureOf } from './losses.mjs';
import { judgeRatios, ROUNDS_MAX } from './regression.mjs';
import { median, short, table } from './tables.mjs';

/** @typedef {import('./cases.mjs').Case & {own: object[], reference: object[], seconds: number, error?: string}} Result */

/** @param {Result} result */
const judgedMeasures = ({ measures, own, reference }) =>
  measures.map((measure) => {
    const ratios = own.map((figures, round) => measure.of(figures) / measure.of(reference[round]));
    return { ...measure, ratios, ...(measure.limit && judgeRatios(ratios, measure.limit)) };
  });

const FAILURES = { regression: 'Regression', invalid: 'Invalid measurement' };

/** @param {Result} result @returns {string[]} */
const failuresOfCase = (result) =>
  result.error
    ? [result.error]
    : judgedMeasures(result)
        .filter(({ verdict }) => verdict in FAILURES)
        .map(
          ({ verdict, name, ratios }) => `${FAILURES[verdict]}: ${result.name}: ${name}: ${short(median(ratios))} x`,
        );

/** A general slowdown shows in all cases together long before one case proves it. @param {Result[]} results */
export function overallProcessorTime(results) {
  const measures = results.flatMap(judgedMeasures).filter(({ is_processor_time }) => is_processor_time),
    ratios = measures.flatMap((measure) => measure.ratios);
  return {
    text: `Processor time in all cases: ${short(median(ratios))} x`,
    ...judgeRatios(ratios, measures[0]?.limit),
  };
}

/** @param {Result[]} results @returns {string[]} */
export function failuresOf(results) {
  const { verdict, text } = overallProcessorTime(results);
  return [...results.flatMap(failuresOfCase), ...(verdict === 'regression' ? [`Regression: ${text}`] : [])];
}

/** @param {Result[]} results */
export const countInconclusive = (results) =>
  results.flatMap(judgedMeasures).filter(({ verdict }) => verdict === 'inconclusive').length;

async function addRound(result, { builds, share, report }) {
  const began = performance.now(),
    figures = {};
  for (const side of result.own.length % 2 ? ['own', 'reference'] : ['reference', 'own']) {
    try {
      figures[side] = await result.run(builds[side], share);
    } catch (error) {
      result.error = failureOf(`${result.name}, ${side === 'own' ? 'this build' : 'the reference'}`, error);
      return;
    }
  }
  result.own.push(figures.own);
  result.reference.push(figures.reference);
  result.seconds = (performance.now() - began) / 1000;
  report(`round ${result.own.length}: ${result.name} (took ${short(result.seconds)} s)`);
}

/**
 * @param {import('./cases.mjs').Case[]} cases
 * @param {{builds: {own: object, reference: object}, rounds: number, share: number, seconds_max: number, report: (line: string) => void}} options
 *   an extra round starts only if it should end within `seconds_max` of the start
 * @returns {Promise<Result[]>}
 */
export async function compareBuilds(cases, options) {
  const results = cases.map((one) => ({ ...one, own: [], reference: [], seconds: 0 })),
    deadline = performance.now() + 1000 * options.seconds_max;
  for (let round = 0; round < options.rounds; round++)
    for (const result of results) if (!result.error) await addRound(result, options);

  const needsRound = (result) =>
    result.own.length < ROUNDS_MAX &&
    performance.now() + 1000 * result.seconds < deadline &&
    judgedMeasures(result).some(({ is_in_doubt }) => is_in_doubt);
  for (const result of [...results].sort((a, b) => a.seconds - b.seconds))
    while (failuresOf(results).length === 0 && needsRound(result)) await addRound(result, options);
  return results;
}

/** @param {Result[]} results */
export const comparisonTable = (results) =>
  table(
    ['Case', 'Measure', 'This build', 'Reference', 'Ratio', 'Each round', 'Limit', 'Verdict'],
    results.flatMap((result) =>
      judgedMeasures(result).map(({ name, of, ratios, limit = '', verdict = '' }) => [
        result.name,
        name,
        ...[result.own.map(of), result.reference.map(of), ratios].map((values) => short(median(values))),
        ratios.map(short).join(' '),
        limit,
        verdict,
      ]),
    ),
    2,
  );

/** This build's medians. @param {Result[]} results of cases with the same measures */
export const headlineTable = (results) =>
  table(
    ['Measure', ...results.map(({ name }) => name)],
    results[0].measures.map(({ name, of }) => [name, ...results.map(({ own }) => short(median(own.map(of))))]),
  );
