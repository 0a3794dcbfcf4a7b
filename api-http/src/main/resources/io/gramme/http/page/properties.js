/** The properties of a type or a bucket. */
import { html } from './html.js';
import { fields } from './json.js';
import { changing } from './leaving.js';
import { Failed } from './parts.js';
import {
  attempt,
  bucketPath,
  Failure,
  failureOf,
  read,
  send,
  sending,
  unconfirmed,
} from './requests.js';
import { exactDuration } from './words.js';

/** @typedef {Map<string, string>} Properties - the JSON of each value */

/** The properties of the bucket of an address, or else of its type. @param {import('./address.js').Address} address */
export async function readProperties(address) {
  const body = await attempt(
    address.bucket
      ? read(`${bucketPath(address)}/props`, 'get_bucket')
      : read(`types/${address.type}/props`, 'get_bucket_type'),
  );
  return body instanceof Failure ? body : fields(fields(body).get('props') ?? '{}');
}

/** Throws a `Failure`. @param {import('./address.js').Address} address @param {object} props */
export function setProperties(address, props) {
  return change(`${bucketPath(address)}/props`, 'set_bucket', sending('PUT', { props }));
}

/** Throws a `Failure`. @param {string} type @param {object} props */
export function createType(type, props) {
  return change(`types/${type}`, 'set_bucket_type', sending('POST', { props })).catch((failure) => {
    if (!failure.detail?.startsWith('the bucket type exists')) throw failure;
    throw new Failure('A bucket type with this name exists already.', failure.status);
  });
}

/**
 * A warning is a `Failure` too, so that the user reads it: the node may be cut off from the others.
 *
 * @param {string} path @param {import('./requests.js').Permission} permission @param {RequestInit} request
 */
async function change(path, permission, request) {
  try {
    const response = await changing(send(path, request));
    if (!response.ok) throw await failureOf(response, permission);
    const warning = response.headers.get('X-Gramme-Warning');
    const sentence = 'The node has stored the change, with a warning. Reload the console.';
    if (warning) throw new Failure(sentence, response.status, warning);
  } catch (failure) {
    throw unconfirmed(failure, 'Try again.');
  }
}

/** A string without its quotation marks, and other JSON as it is. @param {string} json */
export function plain(json = '') {
  return /^"./.test(json) && json !== '""' ? String(JSON.parse(json)) : json;
}

/** The meaning of the main properties, by their titles. @param {Properties} properties @param {number} [members] - of the ring */
export function summary(properties, members = Infinity) {
  const replicas = plain(properties.get('n_val'));
  const dataType = plain(properties.get('datatype'));
  const hasSiblings =
    properties.get('allow_mult') === 'true' && properties.get('last_write_wins') !== 'true';
  const lifetime = Number(properties.get('gramme_expires_in') ?? 0);
  const ofOneValue = properties.has('gramme_consensus') ? 'one at a time' : 'last one wins';
  const ofValues = hasSiblings ? 'kept as siblings' : ofOneValue;
  return {
    Content: dataType || 'values',
    'Concurrent writes': dataType ? 'merged' : ofValues,
    Replicas: members < Number(replicas) ? `${replicas} (${members} in this ring)` : replicas,
    Expiry: lifetime ? `after ${exactDuration(lifetime)}` : 'never',
  };
}

/** @param {{ title: string, properties: Properties | Failure, members?: number, children?: unknown }} props */
export function PropertyList({ title, properties, members, children }) {
  /** @param {[string, string][]} rows */
  const list = (rows) =>
    html`<dl class="facts">${rows.map(([name, text]) => html`<dt>${name}</dt><dd>${text}</dd>`)}</dl>`;
  if (properties instanceof Failure && properties.status === 404) return null;
  return html`
    <section class="properties" aria-label=${title}>
      <h2>${title}</h2>
      ${
        properties instanceof Failure
          ? html`<${Failed} failure=${properties} />`
          : html`
          ${list(Object.entries(summary(properties, members)))}
          <details>
            <summary>All ${properties.size} properties</summary>
            ${list([...properties.keys()].sort().map((name) => [name, plain(properties.get(name))]))}
          </details>
          ${children}`
      }
    </section>`;
}
