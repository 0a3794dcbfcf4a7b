/** The body of a value as text of a limited length, whatever its content type. */
import { decoded } from './charsets.js';
import { formatted, isJson } from './json.js';
import { redisEntries } from './redis.js';

const MAX_BYTES = 2 * 1000 * 1000; // that the page reads of a value
const MAX_TEXT = 64 * 1000; // characters that it shows
const MAX_HEX = 512; // bytes that it shows of a binary value
const HEX_LINE = 8; // bytes; fits on a phone
export const JSON_TYPE = /^(application\/json|[^;]*\+json)\s*(;|$)/i;

/**
 * @typedef {object} Content
 * @property {number} size - the bytes that the page has read
 * @property {boolean} isWhole - whether these are all bytes
 * @property {string} text - what the page shows
 * @property {boolean} isCut - whether that is only the beginning
 * @property {boolean} [isBinary]
 * @property {string} [redis] - the kind and size of a hash or set, whose entries are the text
 * @property {string} [json] - the whole value, if it is JSON
 */

/** @param {Response} response @returns {Promise<Content>} */
export async function contentOf(response) {
  const { bytes, isWhole } = await beginning(response);
  const size = bytes.length;
  const type = response.headers.get('Content-Type') ?? '';
  const entries = isWhole && redisEntries(type, bytes);
  if (entries) {
    const text = entries.lines.join('\n');
    const isCut = entries.isCut || text.length > MAX_TEXT;
    return { size, isWhole, text: text.slice(0, MAX_TEXT), isCut, redis: entries.title };
  }
  const stored = decoded(bytes, type, isWhole)?.replace(/^\ufeff/, '');
  if (stored === undefined) {
    const text = hexadecimal(bytes.subarray(0, MAX_HEX));
    return { size, isWhole, text, isCut: !isWhole || size > MAX_HEX, isBinary: true };
  }
  const isDocument = isWhole && JSON_TYPE.test(type) && isJson(stored);
  const text = isDocument ? formatted(stored, MAX_TEXT) : stored;
  const isCut = !isWhole || text.length > MAX_TEXT;
  return {
    size,
    isWhole,
    text: text.slice(0, MAX_TEXT),
    isCut,
    json: isDocument ? stored : undefined,
  };
}

/** The browser expands a stored value that is compressed, so a body can have any size. @param {Response} response */
async function beginning(response) {
  const reader = response.body?.getReader();
  const chunks = [];
  let isWhole = !reader;
  try {
    for (let size = 0; reader && !isWhole && size <= MAX_BYTES;) {
      const { done, value } = await reader.read();
      isWhole = done;
      if (value) chunks.push(value);
      size += value?.length ?? 0;
    }
    await reader?.cancel();
  } catch {
    // The connection has ended, or the value does not have its content encoding.
  }
  return { bytes: new Uint8Array(await new Blob(chunks).arrayBuffer()), isWhole };
}

/** Lines of hexadecimal digits, each with its printable characters. @param {Uint8Array} bytes */
function hexadecimal(bytes) {
  const lines = [];
  for (let at = 0; at < bytes.length; at += HEX_LINE) {
    const line = [...bytes.subarray(at, at + HEX_LINE)];
    const digits = line.map((byte) => byte.toString(16).padStart(2, '0')).join(' ');
    const letters = String.fromCharCode(...line).replace(/[^ -~]/g, '.');
    lines.push(`${digits.padEnd(3 * HEX_LINE)} ${letters}`);
  }
  return lines.join('\n');
}
