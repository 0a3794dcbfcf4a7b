/** Sends requests to the HTTP API, with the grants of the user, and explains failures. */
import { isDots } from './names.js';

export const PAGE = 100; // names in a list
const TIMEOUT = 65000; // milliseconds; a node gives up before
const MAX_DETAIL = 1000; // characters

/** A request without a result. Its message is a sentence for the user. */
export class Failure extends Error {
  /**
   * @param {string} sentence
   * @param {number} [status] - 0 without a response
   * @param {string} [detail] - the words of the node
   */
  constructor(sentence, status = 0, detail = '') {
    super(sentence);
    this.status = status;
    this.detail = detail;
  }
}

/** What each permission allows. */
const ACTIONS = {
  get: 'read this key',
  put: 'write to this bucket',
  delete: 'delete keys of this bucket',
  set_bucket: 'change the properties of this bucket',
  index: 'query this bucket',
  list_keys: 'list the keys of this bucket',
  list_buckets: 'list the buckets of this type',
  get_bucket: 'see the properties of this bucket',
  get_bucket_type: 'see bucket types',
};

/** @typedef {keyof typeof ACTIONS} Permission */

/** The first pattern that the status and the text of a response match. @type {[RegExp, string][]} */
const SENTENCES = [
  [/^400.*(only Protocol Buffers|cannot store the term)/, 'A save would lose metadata or terms.'],
  [/^400/, 'The node rejected the request as invalid.'],
  [/^401/, 'The node does not accept your user and secret. Load the page again.'],
  [/^404 Unknown bucket type/, 'This bucket type does not exist.'],
  [/^503.*timed out/, 'The replicas did not respond in time. Try again.'],
  [/^503 overload/, 'The node is overloaded. Try again.'],
  [/^503 not ready/, 'The node is not ready. Try again, or use another member.'],
  [/^503.*building/, 'Members are still building their indexes. Try again when they are done.'],
  [/^503/, 'Too few replicas can respond, so the result could be incomplete.'],
];

let requests = new AbortController();

/** Ends all requests in progress, so that they do not occupy the connections of the browser. */
export function cancelRequests() {
  requests.abort();
  requests = new AbortController();
}

/**
 * The response with any status. Throws a `Failure` if there is none.
 *
 * @param {string} path - without a slash at its beginning, so that it stays below the prefix of a proxy
 * @param {RequestInit} [options] - its signal takes the place of `cancelRequests`
 */
export async function send(path, options) {
  if (path.split('?')[0].split('/').some(isDots))
    throw new Failure('Browsers cannot request the names “.” and “..”. Use the command line.');
  const signal = AbortSignal.any([
    options?.signal ?? requests.signal,
    AbortSignal.timeout(TIMEOUT),
  ]);
  return fetch(path, { cache: 'no-store', ...options, signal }).catch(noResponse);
}

/** @returns {never} */
function noResponse() {
  throw new Failure('The node did not respond.');
}

/**
 * The body of a successful response. Throws a `Failure`.
 *
 * @param {string} path @param {Permission} permission @param {RequestInit} [options]
 */
export async function read(path, permission, options) {
  const response = await send(path, options);
  if (!response.ok) throw await failureOf(response, permission);
  return response.text().catch(noResponse);
}

/** @param {Response} response @param {Permission} permission */
export async function failureOf(response, permission) {
  const detail = (await response.text().catch(noResponse)).trim().slice(0, MAX_DETAIL);
  return explained(response.status, detail, permission);
}

/** @param {Permission} permission */
export function denial(permission) {
  return `You need the permission “${permission}” to ${ACTIONS[permission]}.`;
}

/** The options of a request with a JSON document. @param {string} method @param {object} document */
export function sending(method, document) {
  return {
    method,
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify(document),
  };
}

/** @param {number} status @param {string} detail @param {Permission} permission */
export function explained(status, detail, permission) {
  if (status === 403 && detail.startsWith('Permission denied'))
    return new Failure(denial(permission), status, detail);
  const known = SENTENCES.find(([pattern]) => pattern.test(`${status} ${detail}`));
  return new Failure(known?.[1] ?? `The request failed with status ${status}.`, status, detail);
}

/**
 * The result or the failure of a read, so that a view can show its other parts.
 *
 * @template T
 * @param {Promise<T>} reading
 * @returns {Promise<T | Failure>}
 */
export function attempt(reading) {
  return reading.catch((error) => {
    if (error instanceof Failure) return error;
    throw error;
  });
}

/** @param {import('./address.js').Address} address */
export function bucketPath({ type, bucket }) {
  return `types/${type}/buckets/${bucket}`;
}

/** The parameter for the position of a page. @param {import('./address.js').Address} address */
export function position({ options }) {
  return options?.continuation ? `&continuation=${options.continuation}` : '';
}
