/**
 * Names of any bytes: buckets, keys and terms. The page holds them percent-encoded, as in a path.
 * As text, a byte that is not UTF-8 or that a reader cannot see is `\xNN`, and fields accept the same.
 */

const MAX_LABEL = 120; // characters
const PLAIN = /[\w.~-]/;
const TAIL = '[\\x80-\\xbf]';
/** A character of UTF-8 (RFC 3629), or else one byte. */
const CHARACTER = new RegExp(
  `([\\0-\\x7f]|[\\xc2-\\xdf]${TAIL}|(?:\\xe0[\\xa0-\\xbf]|[\\xe1-\\xec\\xee\\xef]${TAIL}|\\xed[\\x80-\\x9f])${TAIL}` +
    `|(?:\\xf0[\\x90-\\xbf]|[\\xf1-\\xf3]${TAIL}|\\xf4[\\x80-\\x8f])${TAIL}{2})|.`,
  'gs',
);
/** The joiners remain, because scripts and emoji need them. */
const INVISIBLE = /(?![\u200c\u200d])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u;

/** @typedef {string} Bytes - one character for each byte, as in a header of `fetch` */

/** @param {string} text @returns {Bytes} */
function utf8(text) {
  return Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join('');
}

/** @param {Bytes} bytes @param {string} mark */
function escaped(bytes, mark) {
  return Array.from(
    bytes,
    (byte) => mark + byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0'),
  ).join('');
}

/** @param {string} _ @param {string} digits */
function byteOf(_, digits) {
  return String.fromCharCode(Number.parseInt(digits, 16));
}

/** @param {Bytes} bytes */
export function nameOf(bytes) {
  return Array.from(bytes, (byte) => (PLAIN.test(byte) ? byte : escaped(byte, '%'))).join('');
}

/** Decodes as the node does. @param {string} name @returns {Bytes} */
export function bytesOf(name) {
  return utf8(name.replaceAll('+', ' ')).replace(/%([0-9a-f]{2})/gi, byteOf);
}

/** @param {string} name */
export function textOf(name) {
  return bytesOf(name)
    .replace(/^ | $|\\(?=x[0-9a-fA-F]{2})/g, (byte) => escaped(byte, '\\x'))
    .replace(CHARACTER, (bytes, valid) => {
      const character = valid && decodeURIComponent(escaped(bytes, '%'));
      return valid && !INVISIBLE.test(character) ? character : escaped(bytes, '\\x');
    });
}

/** The inverse of `textOf`. @param {string} text */
export function typed(text) {
  return nameOf(utf8(text).replace(/\\x([0-9a-fA-F]{2})/g, byteOf));
}

/** The text of a name, without its middle if it is long. @param {string} name */
export function label(name) {
  const all = [...textOf(name)];
  if (all.length > MAX_LABEL) all.splice(MAX_LABEL / 2, all.length - MAX_LABEL, '…');
  return all.join('');
}

/** A name as an argument in a shell command, to which it can add no command and no option. @param {string} name */
export function argument(name) {
  return name.replace(/^-|~/g, (byte) => escaped(byte, '%'));
}

/** Browsers resolve `.` and `..` in a path, even if they are encoded. @param {string} name */
export function isDots(name) {
  return name === '.' || name === '..';
}
