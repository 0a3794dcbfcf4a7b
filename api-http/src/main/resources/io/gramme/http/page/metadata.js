/** What the headers of a value contain: entries, metadata, links and its expiry. */
import { link } from './address.js';
import { html } from './html.js';
import { label, nameOf, textOf } from './names.js';
import { duration } from './words.js';

const INDEX = 'x-riak-index-';
const META = 'x-riak-meta-';
const LINK = /<([^>]*)>; riaktag="([^"]*)"/g;
const MAX_TERMS = 50; // of one index

/** @typedef {import('./address.js').Address} Address */
/** @typedef {{ name: string, terms: string[] }} IndexTerms */

/** @param {Headers} headers @param {string} prefix */
function below(headers, prefix) {
  return [...headers]
    .filter(([name]) => name.startsWith(prefix))
    .map(([name, bytes]) => [name.slice(prefix.length), bytes]);
}

/** @param {Headers} headers @returns {IndexTerms[]} */
export function entriesOf(headers) {
  return below(headers, INDEX).map(([name, bytes]) => ({
    name: nameOf(name),
    terms: bytes.split(', ').map(nameOf),
  }));
}

/** A response without Vary has the encoding that the client stored, and not one of the node. @param {Headers} headers */
export function storedEncoding(headers) {
  return headers.has('Vary') ? null : headers.get('Content-Encoding');
}

/** Each term links to the keys that have it. @param {{ address: Address, entries: IndexTerms[] }} props */
export function Entries({ address: { type, bucket }, entries }) {
  return entries.map(
    ({ name, terms }) => html`
    <dt>${label(name)}</dt>
    <dd class="terms">
      ${terms
        .slice(0, MAX_TERMS)
        .map((term) =>
          term
            ? html`<a href=${link({ type, bucket, tab: 'index', options: { name, term } })}>${label(term)}</a>`
            : html`<span class="note">empty</span>`,
        )}
      ${terms.length > MAX_TERMS && html`<span class="note">and ${terms.length - MAX_TERMS} more</span>`}
    </dd>`,
  );
}

/** @param {{ address: Address, headers: Headers }} props */
export function Metadata({ address, headers }) {
  const entries = entriesOf(headers);
  const lifetime = headers.get('X-Gramme-Expires-In');
  const encoding = storedEncoding(headers);
  const rows = [
    ...below(headers, META).map(([name, bytes]) => [name, textOf(nameOf(bytes))]),
    ...[...(headers.get('Link') ?? '').matchAll(LINK)].map(([, path, tag]) => [
      `link ${label(tag)}`,
      textOf(path),
    ]),
    ...(encoding ? [['encoding', encoding]] : []),
    ...(lifetime ? [['expires', `in ${duration(Number(lifetime))}`]] : []),
  ];
  return html`
    ${entries.length > 0 && html`<h3>Index entries</h3><dl class="facts"><${Entries} address=${address} entries=${entries} /></dl>`}
    ${rows.length > 0 && html`<h3>Metadata</h3><dl class="facts">${rows.map(([name, text]) => html`<dt>${name}</dt><dd>${text}</dd>`)}</dl>`}`;
}
