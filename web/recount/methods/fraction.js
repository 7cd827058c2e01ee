// Exact fractions.

const gcd = (a, b) => {
  while (b) [a, b] = [b, a % b];
  return a < 0n ? -a : a;
};

export class Fraction {
  constructor(above, below = 1n) {
    const common = below === 1n ? 1n : gcd(above, below) * (below < 0n ? -1n : 1n);
    this.above = above / common;
    this.below = below / common;
  }

  plus(other) {
    if (this.below === other.below) return new Fraction(this.above + other.above, this.below);
    return new Fraction(this.above * other.below + other.above * this.below, this.below * other.below);
  }
  minus(other) {
    return this.plus(new Fraction(-other.above, other.below));
  }
  times(other) {
    return new Fraction(this.above * other.above, this.below * other.below);
  }
  over(other) {
    return new Fraction(this.above * other.below, this.below * other.above);
  }
  compare(other) {
    const difference = this.above * other.below - other.above * this.below;
    return difference < 0n ? -1 : difference > 0n ? 1 : 0;
  }
  equals(other) {
    return this.above === other.above && this.below === other.below;
  }
  floor() {
    const whole = this.above / this.below;
    return whole * this.below > this.above ? whole - 1n : whole;
  }

  /** As a decimal, for roots and logarithms: 17 digits of any size of fraction. */
  toNumber() {
    const size = Number(this.above) / Number(this.below);
    if (Number.isFinite(size) && Math.abs(Number(this.above)) < 2 ** 53 && Number(this.below) < 2 ** 53) return size;
    const shift = BigInt(Math.max(0, this.below.toString().length - this.above.toString().length + 20));
    return Number(`${(this.above * 10n ** shift) / this.below}e-${shift}`);
  }
  toString() {
    return this.below === 1n ? `${this.above}` : `${this.above}/${this.below}`;
  }
}

export const zero = new Fraction(0n);
export const one = new Fraction(1n);
export const whole = (number) => new Fraction(BigInt(number));
export const sum = (list) => list.reduce((all, each) => all.plus(each), zero);

/** Reads an integer, "p/q" or a decimal string. Nothing for anything else. */
export function read(number) {
  if (Number.isSafeInteger(number)) return whole(number); // a larger one was rounded when it was read
  const [, sign, digits, below, decimals] = /^(-?)(\d+)(?:\/(0*[1-9]\d*)|\.(\d+))?$/.exec(number) ?? [];
  if (digits === undefined || typeof number !== 'string') return undefined;
  const size = decimals
    ? new Fraction(BigInt(digits + decimals), 10n ** BigInt(decimals.length))
    : new Fraction(BigInt(digits), BigInt(below ?? 1));
  return sign ? zero.minus(size) : size;
}
