/** Reads and writes keys through batches, whose JSON has all that a value stores. */
import { elements, fields } from './json.js';
import { bucketPath, explained, read, sending, unconfirmed } from './requests.js';

/** @typedef {import('./address.js').Address} Address */
/** @typedef {Sibling & { text: string }} StoredSibling - with its value as text, in which numbers have all their digits */
/** @typedef {Omit<KeyResult, 'siblings'> & { siblings: StoredSibling[], json?: string, readAt: number }} Stored */

/** The state of each key. Throws a `Failure`. @param {Address} address @param {string[]} keys @returns {Promise<Stored[]>} */
export async function readAll(address, keys) {
  const body = await read(pathOf(address), 'get', sending('POST', { get: keys }));
  return elements(fields(body).get('results') ?? '[]').map((json) => {
    /** @type {KeyResult} */
    const result = JSON.parse(json);
    const parts = fields(json);
    const texts = elements(parts.get('siblings') ?? '[]');
    const siblings = (result.siblings ?? []).map((sibling, i) => ({
      ...sibling,
      text: String(
        (sibling.value_encoding === 'json' ? fields(texts[i]).get('value') : sibling.value) ?? '',
      ),
    }));
    return { ...result, siblings, json: parts.get('value'), readAt: Date.now() };
  });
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
  const condition = context ? { context, if_not_modified: context } : { if_none_match: '*' };
  const batch = { write: [{ key: address.key, ...change, ...condition }] };
  try {
    /** @type {KeyResult[]} */
    const [{ status, error, reason }] = JSON.parse(
      await read(pathOf(address), permission, sending('POST', batch)),
    ).results;
    if (error && status !== 412) throw explained({ status, error, reason }, permission);
    return status !== 412;
  } catch (failure) {
    throw unconfirmed(failure, 'Try again.');
  }
}

/**
 * The fields of a write that keeps the metadata, the terms and the end of the lifetime of a sibling.
 *
 * @param {StoredSibling} sibling @param {number} readAt
 */
export function kept({ text, ...sibling }, readAt) {
  const passed = Math.floor((Date.now() - readAt) / 1000);
  return {
    ...sibling,
    value: text,
    value_encoding: sibling.value_encoding === 'base64' ? 'base64' : 'text',
    expires_in: sibling.expires_in ? Math.max(1, sibling.expires_in - passed) : 0,
  };
}

/** @param {Address} address */
function pathOf(address) {
  return `${bucketPath(address)}/batch?encoded=true`;
}
