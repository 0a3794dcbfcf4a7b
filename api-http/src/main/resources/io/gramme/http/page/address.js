/** What stands after `#` and selects a view of the data. It follows the paths of the HTTP API. */
import { bytesOf, nameOf } from './names.js';

/**
 * All texts are names, as in names.js.
 *
 * @typedef {object} Address
 * @property {string} [type]
 * @property {string} [bucket]
 * @property {string} [key]
 * @property {string} [tab] - `index` or `changes`; absent for the keys of the bucket
 * @property {Options} [options]
 */

const OPTIONS = /** @type {const} */ ([
  'prefix',
  'order',
  'name',
  'term',
  'to',
  'expression',
  'order',
  'r',
  'continuation',
]);

/** @typedef {Partial<Record<(typeof OPTIONS)[number], string>>} Options */

const NAME = '([^/?#]+)';
const ADDRESS = new RegExp(
  `^#/types(?:/${NAME}/buckets(?:/${NAME}/(?:keys(?:/${NAME})?|(index|changes)))?)?(?:[?](.*))?$`,
);

/**
 * Anyone can send a link. All names are therefore encoded again, so that none changes the form of a request.
 *
 * @param {string} hash
 * @returns {Address | null}
 */
export function parse(hash) {
  const parts = ADDRESS.exec(hash);
  if (!parts) return null;
  const [type, bucket, key] = parts.slice(1, 4).map((part) => part && nameOf(bytesOf(part)));
  /** @type {Options} */
  const options = {};
  for (const [, name, text] of (parts[5] ?? '').matchAll(/([^&=]+)=([^&]*)/g)) {
    const option = OPTIONS.find((known) => known === name);
    if (option) options[option] = nameOf(bytesOf(text));
  }
  return { type, bucket, key, tab: parts[4], options };
}

/** @param {Address} address */
export function link({ type, bucket, key, tab, options = {} }) {
  const path = ['#/types'];
  if (type) path.push(type, 'buckets');
  if (type && bucket) path.push(bucket, tab ?? 'keys');
  if (type && bucket && key) path.push(key);
  const query = OPTIONS.filter((name) => options[name]).map((name) => `${name}=${options[name]}`);
  return path.join('/') + (query.length ? `?${query.join('&')}` : '');
}

/** The link to the same view with other options. @param {Address} address @param {Options} changes */
export function linkWith(address, changes) {
  return link({ ...address, options: { ...address.options, ...changes } });
}

/** Shows an address. If the page shows it already, it reads it again. @param {Address} address */
export function open(address) {
  if (location.hash === link(address)) dispatchEvent(new HashChangeEvent('hashchange'));
  else location.hash = link(address);
}
