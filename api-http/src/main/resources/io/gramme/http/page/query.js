/** Index queries: the form, and one page of results. */

import { link, linkWith, open } from './address.js';
import { html } from './html.js';
import { readIndexes } from './indexes.js';
import { readKeys } from './keys.js';
import { Entries, entriesOf } from './metadata.js';
import { label, typed } from './names.js';
import { Failed, Field, Pages, received, submitted } from './parts.js';
import { recordsOf } from './records.js';
import { attempt, bucketPath, Failure, PAGE, position, read, send } from './requests.js';
import { count } from './words.js';

/** @typedef {import('./address.js').Address} Address */

/** @param {Address} address @param {import('./action.js').May} may */
export async function queryView(address, may) {
  const { name, term } = address.options ?? {};
  return html`<${Form} address=${address} />${await (name && term ? results(address, may) : examples(address))}`;
}

/** @param {{ address: Address }} props */
function Form({ address }) {
  const { name, term, to, expression, order } = address.options ?? {};
  const run = submitted((nameIn, form) => {
    const options = {
      name: nameIn('Index'),
      term: nameIn('Term'),
      to: nameIn('Up to'),
      // An expression has escapes of its own.
      expression: encodeURIComponent(String(form.get('Expression'))),
      order: nameIn('Order'),
    };
    open({ ...address, options });
  });
  return html`
    <form class="query" role="search" aria-label="Index query" onSubmit=${run}>
      <${Field} title="Index" name=${name} hint="such as city_text" isRequired />
      <${Field} title="Term" name=${term} isRequired />
      <${Field} title="Up to" name=${to} hint="only this term" />
      <label>
        Expression
        <input name="Expression" defaultValue=${new URLSearchParams(`e=${expression ?? ''}`).get('e')} placeholder="any term"
               spellcheck=${false} autocapitalize="off" autocomplete="off" />
      </label>
      <label>
        Order
        <select name="Order">
          <option value="">lowest first</option>
          <option value="desc" defaultSelected=${order === 'desc'}>highest first</option>
        </select>
      </label>
      <button>Find</button>
    </form>`;
}

/** No request lists the indexes that clients send, so the first key stands for all. Throws a `Failure`. @param {Address} address */
async function firstKey({ type, bucket }) {
  const [key] = (await readKeys({ type, bucket }, 1)).keys;
  const head =
    key && (await send(`${bucketPath({ type, bucket })}/keys/${key}`, { method: 'HEAD' }));
  return { key, entries: head ? entriesOf(head.headers) : [] };
}

/** A query of a misspelt index is valid, and has no results. @param {Address} address */
async function nameAdvice(address) {
  const { type, bucket, options: { name = '' } = {} } = address;
  const [declared, first] = await Promise.all([
    attempt(readIndexes(address)),
    attempt(firstKey(address)),
  ]);
  const known = new Set([
    ...(declared instanceof Failure ? [] : declared.map((index) => typed(index.name))),
    ...(first instanceof Failure ? [] : first.entries.map((entry) => entry.name)),
  ]);
  if (
    [...known, typed('$key'), typed('$bucket')].some(
      (it) => it.toLowerCase() === name.toLowerCase(),
    )
  )
    return null;
  /** @param {string} other */
  const query = (other) =>
    link({ type, bucket, tab: 'index', options: { ...address.options, name: other } });
  return html`
    <p class="note">
      Check the name: the console finds no index “${label(name)}” in the declarations of the bucket or in its first key.
      ${known.size > 0 && html` It finds these:${[...known].map((other) => html` <a href=${query(other)}>${label(other)}</a>`)}`}
    </p>`;
}

/** @param {Address} address */
async function examples({ type, bucket }) {
  const help = html`
    <p class="note">
      A query finds the keys with one term, or with a term in a range that includes both ends. A regular expression keeps only the terms that contain a match.
    </p>`;
  const first = await attempt(firstKey({ type, bucket }));
  if (first instanceof Failure)
    return first.status === 403 ? html`<${Failed} failure=${first} />` : help;
  const { key, entries } = first;
  if (!entries.length) return help;
  return html`
    ${help}
    <p>Try an entry of the first key, <a href=${link({ type, bucket, key })}>${label(key)}</a>:</p>
    <dl class="facts"><${Entries} address=${{ type, bucket }} entries=${entries} /></dl>`;
}

/** @param {Address} address @param {import('./action.js').May} may */
async function results(address, may) {
  const { r, continuation } = address.options ?? {};
  const body = await attempt(read(pathOf(address), 'index'));
  if (body instanceof Failure) {
    const weaker = linkWith(address, { r: '1' });
    return html`
      <${Failed} failure=${body}>
        ${body.status === 503 && !r && html`<p><a href=${weaker}>Ask only one replica of each key</a>, which can miss results.</p>`}
      </${Failed}>`;
  }
  /** @type {ResultPage} */
  const page = JSON.parse(body);
  const rows =
    page.keys?.map((key) => ({ key: received(key) })) ??
    (page.results ?? [])
      .flatMap(Object.entries)
      .map(([term, key]) => ({ term, key: received(key) }));
  const size = rows.length;
  return html`
    <p class="note" role="status">
      ${size ? count(size, 'result') : 'No results'}${(continuation || page.continuation) && ' on this page'}.
      ${r && ` This query has r = ${label(r)}, and can miss results.`}
    </p>
    ${!size && !r && !continuation && !page.continuation && (await nameAdvice(address))}
    ${await recordsOf(address, may, rows)}
    <${Pages} address=${address} continuation=${page.continuation} />`;
}

/** @param {Address} address */
function pathOf(address) {
  const { name, term, to, expression, order, r } = address.options ?? {};
  return [
    `${bucketPath(address)}/index/${name}/${term}${to ? `/${to}` : ''}`,
    `?max_results=${PAGE}&encoded=true&return_terms=true`,
    expression ? `&term_regex=${expression}` : '',
    order ? `&order=${order}` : '',
    r ? `&r=${r}` : '&quorum=true',
    position(address),
  ].join('');
}
