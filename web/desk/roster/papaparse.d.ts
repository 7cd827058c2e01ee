// The part of Papa Parse that is used here; the package has no types of its own.
declare module 'papaparse' {
  interface ParseError {
    code: string;
    row?: number;
  }
  const Papa: {
    parse(text: string, config: { delimiter: string; newline: string }): { data: string[][]; errors: ParseError[] };
  };
  export default Papa;
}
