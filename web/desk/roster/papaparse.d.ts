// The part of Papa Parse that is used here; the package has no types of its own.
declare module 'papaparse' {
  interface ParseError {
    code: string;
    row?: number;
  }
  interface ParseConfig {
    delimiter?: string;
    delimitersToGuess?: string[];
    newline: string;
    preview?: number;
    skipEmptyLines?: 'greedy';
  }
  const Papa: {
    DefaultDelimiter: string;
    parse(text: string, config: ParseConfig): { data: string[][]; errors: ParseError[]; meta: { delimiter: string } };
    unparse(rows: unknown[][], config: { delimiter: string }): string;
  };
  export default Papa;
}
