/** Most file systems allow 255 bytes, and an Arabic letter takes two. Only the first part of a name is ever this long. */
const PART_LENGTH_MAX = 60;

/** A file name without its ending, from texts that people wrote. @param {...(string | false)} parts */
export const fileNameOf = (...parts) =>
  parts
    .map((part) => (part || '').replace(/[\p{Cc}\p{Cf}\s\\/:*?؟"<>|]+/gu, ' ').replace(/^[ .]+/, ''))
    .map((part) =>
      [...part]
        .slice(0, PART_LENGTH_MAX)
        .join('')
        .replace(/[ .]+$/, ''),
    )
    .filter(Boolean)
    .join(' - ');
