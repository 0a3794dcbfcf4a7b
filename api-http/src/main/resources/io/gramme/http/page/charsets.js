/** The characters of a value, in the charset that its content type names. */
import { Failure } from './requests.js';

// biome-ignore lint/suspicious/noControlCharactersInRegex: a value with such characters is not text.
const CONTROLS = /[\0-\x08\x0e-\x1f]/;
const UTF8 = /^utf-?8$/;
/** The charsets in which a byte is the number of its character, each with the number of characters. */
const ONE_BYTE = new Map([
  ['us-ascii', 128],
  ['ascii', 128],
  ['iso-8859-1', 256],
  ['latin1', 256],
]);

/** @param {string} type */
function charsetOf(type) {
  return /;\s*charset\s*=\s*"?([^\s";]+)/i.exec(type)?.[1].toLowerCase() ?? 'utf-8';
}

/** Why the console cannot write a text with this content type; empty if it can. @param {string} type */
export function charsetObstacle(type) {
  const charset = charsetOf(type);
  if (UTF8.test(charset) || ONE_BYTE.has(charset)) return '';
  return `The console cannot write the charset ${charset}.`;
}

/**
 * Null if the bytes are no text. A byte order mark stays.
 *
 * @param {Uint8Array} bytes @param {string} type
 * @param {boolean} [isWhole] - whether the value ends with these bytes
 */
export function decoded(bytes, type, isWhole = true) {
  try {
    const text =
      ONE_BYTE.get(charsetOf(type)) === 256
        ? Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')
        : new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes, {
            stream: !isWhole,
          });
    return CONTROLS.test(text) ? null : text;
  } catch {
    return null;
  }
}

/** The fields of a write that stores a text. Throws a `Failure`. @param {string} text @param {string} type */
export function encoded(text, type) {
  const advice = 'Change the charset in the content type to utf-8.';
  if (charsetObstacle(type)) throw new Failure(`${charsetObstacle(type)} ${advice}`);
  const size = ONE_BYTE.get(charsetOf(type));
  if (!size) return { content_type: type, value_encoding: 'text', value: text };
  for (const character of text)
    if (character.charCodeAt(0) >= size)
      throw new Failure(`The charset ${charsetOf(type)} has no “${character}”. ${advice}`);
  return { content_type: type, value_encoding: 'base64', value: btoa(text) };
}
