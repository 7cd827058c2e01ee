// The exports of the counting methods. counting-rules.txt describes the parameters, ballots and results of each method.

export class Fraction {
  constructor(above: bigint, below?: bigint);
  readonly above: bigint;
  readonly below: bigint;
  plus(other: Fraction): Fraction;
  minus(other: Fraction): Fraction;
  times(other: Fraction): Fraction;
  over(other: Fraction): Fraction;
  compare(other: Fraction): number;
  equals(other: Fraction): boolean;
  floor(): bigint;
  toNumber(): number;
}

export const zero: Fraction;
export function whole(integer: number | bigint | string): Fraction;
export function sum(list: Fraction[]): Fraction;
/** An integer, "p/q" or a decimal string; undefined for anything else. */
export function read(number: unknown): Fraction | undefined;

/** Of a distribution: the weight of each value, in ascending order of the values. */
export function median(distribution: Map<number, Fraction>): Fraction | null;
export function variance(distribution: Map<number, Fraction>): Fraction | null;

/** The normalised form under which a written response is counted. */
export function termOf(text: string, languages?: readonly string[], merge_ta_marbuta?: boolean): string;

/** A text as it is displayed. */
export function spellingOf(text: string): string;

/** Whether it names a side and an option, as "for:laboratory" does. */
export function isReasonCategory(text: unknown): boolean;

export type Ballot = Record<string, unknown> & { n?: number; weight?: number | string; group?: string; voter?: string };

export interface BallotFile {
  method: string;
  options: string[];
  params: Record<string, any>;
  ballots: Ballot[];
  rounds?: { ballots: Ballot[] }[];
}

/** Exact numbers are strings. */
export interface Turnout {
  ballots: string;
  empty: string;
  invalid: string;
  counted: string;
  weight: string;
  spoiled?: string;
  superseded?: string;
  turnout?: string;
  quorum_met?: boolean;
}

/** Exact numbers are strings, and logarithms and roots are numbers. Each method adds its own fields. */
export interface Result extends Record<string, any> {
  scores: Record<string, string | number | null>;
  base: { of: string; value: string };
  winners: string[];
  ranking: (string | string[])[];
  tie: { options: string[]; seats: number } | null;
  turnout: Turnout;
}

export const methods: Record<string, unknown>;
export function count(file: BallotFile): Result;
export function turnoutOf(file: BallotFile): Turnout;
