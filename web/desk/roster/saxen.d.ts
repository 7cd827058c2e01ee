// The part of saxen that is used here; the package has no types of its own.
declare module 'saxen' {
  export class Parser {
    on(
      event: 'openTag',
      listener: (name: string, attributes: () => Record<string, string>, decode: (text: string) => string) => void,
    ): void;
    on(event: 'text', listener: (text: string) => void): void;
    parse(xml: string): void;
  }
}
