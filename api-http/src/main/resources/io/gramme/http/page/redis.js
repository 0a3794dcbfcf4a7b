/** The hashes and sets of the Redis port: the byte 1, then names and values, each after its length. */
import { nameOf, textOf } from './names.js';
import { count } from './words.js';

const FORMAT = 1;
const MAX_LENGTH_BITS = 28;
const SCORE_BYTES = 8;
const MAX_ENTRIES = 500; // that the page shows
const MAX_PART = 2000; // bytes that it shows of a name or a value
const KINDS = new Map([
  ['application/vnd.gramme.redis-hash', 'hash'],
  ['application/vnd.gramme.redis-set', 'set'],
  ['application/vnd.gramme.redis-sorted-set', 'sorted set'],
]);

/** "hash", "set", "sorted set" or undefined. @param {string | null | undefined} contentType */
export function redisKind(contentType) {
  return KINDS.get(contentType ?? '');
}

/**
 * One line for each entry; undefined for any other value, and for a malformed one.
 *
 * @param {string | null | undefined} contentType @param {Uint8Array} bytes
 */
export function redisEntries(contentType, bytes) {
  const kind = redisKind(contentType);
  const width = kind === 'set' ? 1 : 2;
  const parts = kind ? partsOf(bytes) : undefined;
  if (!parts?.length || parts.length % width) return undefined;
  const size = parts.length / width;
  const entries = Array.from({ length: size }, (_, i) => parts.slice(width * i, width * (i + 1)));
  const lines = kind === 'sorted set' ? scoredLines(entries) : plainLines(entries);
  if (!lines) return undefined;
  return {
    lines,
    isCut: size > MAX_ENTRIES || parts.some((part) => part.length > MAX_PART),
    title: `Redis ${kind} with ${count(size, kind === 'hash' ? 'field' : 'member')}`,
  };
}

/** @param {Uint8Array[][]} entries */
function plainLines(entries) {
  return entries.slice(0, MAX_ENTRIES).map((entry) => entry.map(readable).join(': '));
}

/** The members by ascending score. @param {Uint8Array[][]} entries */
function scoredLines(entries) {
  if (entries.some(([, score]) => score.length !== SCORE_BYTES)) return undefined;
  return entries
    .map(([name, bytes]) => ({ name, score: new DataView(bytes.slice().buffer).getFloat64(0) }))
    .sort((a, b) => a.score - b.score)
    .slice(0, MAX_ENTRIES)
    .map(({ name, score }) => `${readable(name)}: ${score}`);
}

/** @param {Uint8Array} bytes */
function partsOf(bytes) {
  if (bytes[0] !== FORMAT) return undefined;
  const parts = [];
  for (let at = 1; at < bytes.length;) {
    let length = 0;
    for (let shift = 0, isLast = false; !isLast; shift += 7) {
      if (shift === MAX_LENGTH_BITS || at === bytes.length) return undefined;
      length |= (bytes[at] & 0x7f) << shift;
      isLast = bytes[at++] < 0x80;
    }
    if (at + length > bytes.length) return undefined;
    parts.push(bytes.subarray(at, at + length));
    at += length;
  }
  return parts;
}

/** Bytes that are no text appear as in a key. @param {Uint8Array} part */
function readable(part) {
  const text = textOf(nameOf(String.fromCharCode(...part.subarray(0, MAX_PART))));
  return part.length > MAX_PART ? `${text}…` : text || '""';
}
