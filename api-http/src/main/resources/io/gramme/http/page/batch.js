/** Reads and writes keys through batches, whose JSON has all that a value stores. */
import { compact, exactFields, parts } from './json.js';
import { changing } from './leaving.js';
import { bucketPath, explained, read, sending, unconfirmed } from './requests.js';

export const CHANGED = 'Another client has changed this key. Reload the console to see its value.';

/** @typedef {import('./address.js').Address} Address */
/** @typedef {Sibling & { text: string, readAt: number }} StoredSibling - with its value as the exact text, or as Base64 */
/** @typedef {Omit<KeyResult, 'siblings'> & { siblings: StoredSibling[], json: string }} Stored */

/** The state of each key. Throws a `Failure`. @param {Address} address @param {string[]} keys @returns {Promise<Stored[]>} */
export async function readAll(address, keys) {
  const body = await read(pathOf(address), 'get', sending('POST', { get: keys }));
  return parts(exactFields(body).get('results') ?? '[]').map((json) => {
    /** @type {KeyResult} */
    const result = JSON.parse(json);
    const fields = exactFields(json);
    const texts = parts(fields.get('siblings') ?? '[]');
    const siblings = (result.siblings ?? []).map((sibling, i) => {
      const isJson = sibling.value_encoding === 'json';
      const value = isJson ? exactFields(texts[i]).get('value') : sibling.value;
      return { ...sibling, text: String(value ?? ''), readAt: Date.now() };
    });
    return { ...result, siblings, json: compact(fields.get('value') ?? '') };
  });
}

/** The siblings that are not deleted. @param {Stored} stored */
export function valuesIn({ siblings }) {
  return siblings.filter((each) => !each.deleted);
}

/** @param {StoredSibling} sibling */
export function bytesIn({ value_encoding: encoding, text }) {
  if (encoding !== 'base64') return new TextEncoder().encode(text);
  return Uint8Array.from(atob(text), (byte) => byte.charCodeAt(0));
}

/** The state of the key of an address. Throws a `Failure`. @param {Address} address */
export async function readOne(address) {
  const [stored] = await readAll(address, [address.key ?? '']);
  if (stored.error) throw explained(stored, 'get');
  return stored;
}

/**
 * Changes a key, unless another client has changed it. Throws a `Failure`.
 *
 * @param {Address} address
 * @param {string} context - of the state that the user has seen; empty if the key had no value
 * @param {object} change - the other fields of a write
 * @returns {Promise<boolean>} false after a conflict
 */
export async function write(address, context, change) {
  const permission = 'delete' in change ? 'delete' : 'put';
  // A key keeps its context when it expires, so the write also needs a value.
  const condition = context
    ? { context, if_not_modified: context, if_match: '*' }
    : { if_none_match: '*' };
  const batch = { write: [{ key: address.key, ...change, ...condition }] };
  try {
    /** @type {KeyResult[]} */
    const [{ status, error, reason }] = JSON.parse(
      await changing(read(pathOf(address), permission, sending('POST', batch))),
    ).results;
    if (error && status !== 412) throw explained({ status, error, reason }, permission);
    return status !== 412;
  } catch (failure) {
    throw unconfirmed(failure, 'Try again.');
  }
}

/** The rest of the lifetime; 0 if it has no end. @param {StoredSibling} sibling */
export function secondsLeft({ expires_in: seconds, readAt }) {
  return seconds ? Math.max(1, seconds - Math.floor((Date.now() - readAt) / 1000)) : 0;
}

/** The fields of a write that stores a sibling again, with the same end of its lifetime. @param {StoredSibling} sibling */
export function kept(sibling) {
  const { text, readAt: _, ...fields } = sibling;
  return {
    ...fields,
    value: text,
    value_encoding: sibling.value_encoding === 'base64' ? 'base64' : 'text',
    expires_in: secondsLeft(sibling),
  };
}

/** @param {Address} address */
function pathOf(address) {
  return `${bucketPath(address)}/batch?encoded=true`;
}
