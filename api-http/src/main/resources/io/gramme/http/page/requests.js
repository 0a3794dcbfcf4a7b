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
   * @param {string} [reason] - the same for programs
   */
  constructor(sentence, status = 0, detail = '', reason = '') {
    super(sentence);
    this.status = status;
    this.detail = detail;
    this.reason = reason;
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
  set_bucket_type: 'create this bucket type',
};

/** @typedef {keyof typeof ACTIONS} Permission */

/** The sentence for the reason of a failure, or else for its status. @type {Record<string, string>} */
const SENTENCES = {
  unsupported_metadata: 'A save would lose metadata or terms.',
  unknown_type: 'This bucket type does not exist.',
  needs_upgrade: 'Not all members have a version with this function.',
  timed_out: 'The replicas did not respond in time. Try again.',
  overloaded: 'The node is overloaded. Try again.',
  not_ready: 'The node is not ready, or reaches too few replicas. Try again, or use another.',
  index_building: 'Members are still building their indexes. Try again when they are done.',
  400: 'The node rejected the request as invalid.',
  401: 'The node does not accept your user and secret. Reload the console.',
  409: 'The node rejected the request, because it conflicts with the state of the ring.',
  413: 'The value is too large.',
  503: 'Too few replicas can respond, so the result could be incomplete.',
};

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
  return explained(
    { status: response.status, error: detail, reason: reasonOf(response) },
    permission,
  );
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

/** @param {Pick<KeyResult, 'status' | 'error' | 'reason'>} failed @param {Permission} permission */
export function explained({ status, error, reason = '' }, permission) {
  const known =
    reason === 'permission_denied' ? denial(permission) : (SENTENCES[reason] ?? SENTENCES[status]);
  return new Failure(known ?? `The request failed with status ${status}.`, status, error, reason);
}

/** Whether a change that has failed in this way may have taken effect. @param {Failure} failure */
export function isUnconfirmed({ status, reason }) {
  return status === 0 || (status >= 500 && reason !== 'not_ready');
}

/** The failure of a change, which says so if the change may have taken effect. @param {unknown} failure @param {string} advice */
export function unconfirmed(failure, advice) {
  if (!(failure instanceof Failure && isUnconfirmed(failure))) return failure;
  const sentence = `The change is not confirmed, and may be stored. ${advice}`;
  return new Failure(sentence, failure.status, failure.detail);
}

/** @param {Response} response */
export function reasonOf(response) {
  return response.headers.get('X-Gramme-Reason') ?? '';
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
