/** Follows the change feed of a bucket, and keeps its latest changes. */

import { elements, fields } from './json.js';
import { received } from './parts.js';
import { attempt, bucketPath, Failure, read } from './requests.js';
import { shortened } from './words.js';

export const MAX_CHANGES = 100; // that the page keeps, and that it requests at once
const MAX_SIBLINGS = 3; // of one change
const MAX_TEXT = 200; // characters of one value
const WAIT = 30000; // milliseconds
/** Milliseconds. Only a response shows that a fault is over, so the page then waits for a shorter time. */
const WAIT_AFTER_FAULT = 2000;
/** Milliseconds. With `WAIT`, it is below the time after which the page gives up. */
const TIMEOUT = 20000;
/** Milliseconds between two pages. Each change costs a read, so this limits the load of a busy bucket. */
const PAUSE = 250;
const RETRY_PAUSE = 2000; // milliseconds

/** The sentences of this view, by the reason or the status of a failure. @type {Record<string, string>} */
const SENTENCES = {
  permission_denied:
    'You need the permissions “list_keys” and “get” to see the changes of this bucket.',
  not_ready: 'Too few members respond, so changes could be missing.',
  409: 'This bucket has no change feed.',
  410: 'Changes may be missing, so this list cannot continue.',
};

/**
 * @typedef {object} Excerpt - the beginning of a value
 * @property {string} text
 * @property {boolean} [isRemark] - whether the text describes the value in place of showing it
 */

/**
 * @typedef {object} Entry
 * @property {number} number - 1 for the first change that the page has received
 * @property {number} receivedAt
 * @property {string} key - a name, as in names.js
 * @property {Excerpt[]} excerpts
 */

export class Feed {
  /** The latest first. @type {Entry[]} */
  entries = [];
  /** Empty before the first response. */
  cursor = '';
  /** Whether the last page has reached the end of every member's log. */
  isComplete = true;
  /** The result of the last request, if it failed. @type {Failure | undefined} */
  failure;
  #path;
  #onChange;
  #following = new AbortController();

  /** @param {import('./address.js').Address} address @param {() => void} onChange */
  constructor(address, onChange) {
    this.#path = `${bucketPath(address)}/changes`;
    this.#onChange = onChange;
  }

  /** Whether the last request has failed in a way that a repetition does not change. */
  get hasEnded() {
    const status = this.failure?.status ?? 0;
    return status > 0 && status < 500;
  }

  /** Reads pages until `stop` or a lasting failure. It continues at the cursor, or else from now on. */
  async follow() {
    this.stop();
    this.#following = new AbortController();
    const { signal } = this.#following;
    while (!signal.aborted && !this.hasEnded) {
      const body = await attempt(read(this.#path + this.#query(), 'get', { signal }));
      if (signal.aborted) return;
      this.failure = body instanceof Failure ? explained(body) : this.#add(body);
      this.#onChange();
      await new Promise((resume) => setTimeout(resume, this.failure ? RETRY_PAUSE : PAUSE));
    }
  }

  /** Ends the waiting request. */
  stop() {
    this.#following.abort();
  }

  /** Drops the cursor, and the entries, because changes would be missing between them and later ones. */
  clear() {
    this.entries = [];
    this.cursor = '';
    this.isComplete = true;
    this.failure = undefined;
  }

  #query() {
    if (!this.cursor) return '';
    const wait = this.failure || !this.isComplete ? WAIT_AFTER_FAULT : WAIT;
    return `?cursor=${encodeURIComponent(this.cursor)}&max=${MAX_CHANGES}&encoded=true&wait=${wait}&timeout=${TIMEOUT}`;
  }

  /** @param {string} body @returns {Failure | undefined} */
  #add(body) {
    try {
      /** @type {ChangePage} */
      const page = JSON.parse(body);
      const texts = elements(fields(body).get('changes') ?? '[]');
      const before = this.entries[0]?.number ?? 0;
      const added = page.changes.map((change, i) => ({
        number: before + i + 1,
        receivedAt: Date.now(),
        key: received(change.key),
        excerpts: excerptsOf(change, fields(texts[i])),
      }));
      this.entries = [...added.reverse(), ...this.entries].slice(0, MAX_CHANGES);
      this.cursor = page.cursor;
      this.isComplete = page.complete;
    } catch (error) {
      return new Failure('The console cannot read the response of the node.', 0, String(error));
    }
  }
}

/** @param {Failure} failure */
function explained(failure) {
  const { status, detail, reason } = failure;
  const known = SENTENCES[reason] ?? SENTENCES[status];
  return known ? new Failure(known, status, detail, reason) : failure;
}

/**
 * @param {Change} change
 * @param {Map<string, string>} json - the same change as text, in which numbers have all their digits
 * @returns {Excerpt[]}
 */
function excerptsOf({ deleted, type, siblings = [] }, json) {
  if (deleted) return [remark('deleted or expired')];
  if (type) return [beginning(`${type} ${json.get('value')}`)];
  const shown = elements(json.get('siblings') ?? '[]')
    .slice(0, MAX_SIBLINGS)
    .map((text, i) => excerptOf(siblings[i], text));
  return siblings.length > 1 ? [remark(`${siblings.length} siblings`), ...shown] : shown;
}

/** @param {Sibling} sibling @param {string} json */
function excerptOf({ deleted, value, value_encoding: encoding }, json) {
  if (deleted) return remark('deleted');
  if (encoding === 'base64') return remark('binary value');
  if (encoding === 'json') return beginning(fields(json).get('value') ?? '');
  return value ? beginning(String(value)) : remark('empty value');
}

/** @param {string} text @returns {Excerpt} */
function remark(text) {
  return { text, isRemark: true };
}

/** @param {string} text @returns {Excerpt} */
function beginning(text) {
  return { text: shortened(text, MAX_TEXT) };
}
