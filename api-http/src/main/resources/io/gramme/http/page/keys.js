/** The keys of a bucket in the order of their bytes, with a prefix. */

import { link, open } from './address.js';
import { html } from './html.js';
import { KeyCount } from './indexes.js';
import { bytesOf, isDots, label, nameOf } from './names.js';
import { Failed, Field, listed, Pages, received, submitted } from './parts.js';
import { recordsOf } from './records.js';
import { attempt, bucketPath, Failure, PAGE, position, read } from './requests.js';
import { count } from './words.js';

const MAX_KEY = 4096; // bytes

/** @typedef {import('./address.js').Address} Address */

/** @param {Address} address @param {import('./action.js').May} may */
export async function keysView(address, may) {
  const { type, bucket, options: { prefix = '', order, continuation } = {} } = address;
  if (order === 'none') return unordered(address, 'This list reads one replica of each key.');
  const page = await attempt(readKeys(address, PAGE));
  if (page instanceof Failure && page.status === 403)
    return unordered(
      { type, bucket, options: { order: 'none' } },
      'You need the permission “index” to see the keys in order and to filter them.',
    );
  const filter = submitted((nameIn) =>
    open({ type, bucket, options: { prefix: nameIn('Prefix') } }),
  );
  const form = html`
    <form class="filter" role="search" aria-label="Keys" onSubmit=${filter}>
      <${Field} title="Prefix" name=${prefix} hint="all keys" />
      <button>Filter</button>
    </form>`;
  if (page instanceof Failure) {
    const list = link({ type, bucket, options: { order: 'none' } });
    return html`
      ${form}
      <${Failed} failure=${page}>
        ${page.status >= 500 && html`<p><a href=${list}>List the keys from one replica, without order</a></p>`}
      </${Failed}>`;
  }
  const found = page.keys.length ? count(page.keys.length, 'key') : 'No keys';
  return html`
    ${form}
    <p class="note" role="status">
      ${found}${prefix && ` with the prefix “${label(prefix)}”`}${(continuation || page.continuation) && ' on this page'}.
      ${(prefix || continuation || page.continuation) && html` <${KeyCount} address=${address} />`}
    </p>
    ${await recordsOf(
      address,
      may,
      page.keys.map((key) => ({ key })),
    )}
    <${Pages} address=${address} continuation=${page.continuation} />`;
}

/** @param {Address} address @param {string} reason */
async function unordered(address, reason) {
  return html`<p class="note">${reason}</p>${await listed(address, 'keys')}`;
}

/** One page of keys. Throws a `Failure`. @param {Address} address @param {number} size */
export async function readKeys(address, size) {
  const prefix = bytesOf(address.options?.prefix ?? '');
  const query = prefix ? `$key/${rangeAround(prefix)}` : `$bucket/_`;
  const path = `${bucketPath(address)}/index/${query}?max_results=${size}&encoded=true&quorum=true`;
  /** @type {ResultPage} */
  const page = JSON.parse(await read(path + position(address), 'index'));
  const keys = page.keys ?? [];
  const isBeyond = keys.map(bytesOf).some((key) => key > prefix && !key.startsWith(prefix));
  return {
    keys: keys.filter((key) => bytesOf(key).startsWith(prefix)).map(received),
    continuation: isBeyond ? undefined : page.continuation,
  };
}

/**
 * A range with all keys of a prefix, and hardly any other. The exact end would be too long for the
 * request line of common proxies, and neither end may be a name that browsers resolve.
 *
 * @param {string} prefix - bytes
 */
function rangeAround(prefix) {
  const from = isDots(prefix) ? `${prefix.slice(1)}-\xff` : prefix;
  const stem = prefix.replace(/\xff+$/, '');
  const next = stem.slice(0, -1) + String.fromCharCode(stem.charCodeAt(stem.length - 1) + 1);
  const to = stem ? next + (isDots(next) ? '\0' : '') : '\xff'.repeat(MAX_KEY);
  return `${nameOf(from)}/${nameOf(to)}`;
}
