/** Random bytes in hexadecimal, by default 96 bits; getRandomValues is there on plain http too. */
export function randomId(bytes = 12) {
  return [...crypto.getRandomValues(new Uint8Array(bytes))].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}
