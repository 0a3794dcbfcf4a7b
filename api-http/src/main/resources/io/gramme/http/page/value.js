/** One key: its value or its siblings side by side, and the responses of its replicas. */

import { charsetObstacle } from './charsets.js';
import { contentOf } from './content.js';
import { DataType } from './datatypes.js';
import { Delete, Keep } from './discard.js';
import { Editor } from './editor.js';
import { html } from './html.js';
import { MapEditor } from './maps.js';
import { Metadata, storedEncoding } from './metadata.js';
import { nameOf, textOf } from './names.js';
import { Failed } from './parts.js';
import { attempt, bucketPath, Failure, failureOf, send } from './requests.js';
import { Timeline } from './timeline.js';
import { bytes, duration } from './words.js';

const MAX_SIBLINGS = 20;
const DATA_TYPE = /^\{"type":"(\w+)","value":/;
const EXPLAIN = 'X-Gramme-Explain';
const DELETED = 'X-Riak-Deleted';

/** @typedef {import('./address.js').Address} Address */
/** @typedef {import('./editor.js').Props} Target */
/** @typedef {import('./content.js').Content & { path: string, headers: Headers }} Version */

/**
 * @param {Address} address
 * @param {import('./action.js').May} may
 * @param {unknown} create - the control for a key without a value
 */
export async function valueView(address, may, create) {
  const path = `${bucketPath(address)}/keys/${address.key}`;
  const response = await attempt(send(path, { headers: { [EXPLAIN]: 'true' } }));
  if (response instanceof Failure) return html`<${Failed} failure=${response} />`;
  /** @type {{ events: TraceEvent[] }} */
  const { events } = JSON.parse(response.headers.get(EXPLAIN) ?? '{"events":[]}');
  const target = { address, may, context: response.headers.get('X-Riak-Vclock') ?? '' };
  const shown = await attempt(
    response.status === 300 ? siblings(target, path, response) : single(target, path, response),
  );
  return html`
    ${shown instanceof Failure ? html`<${Failed} failure=${shown} />` : shown}
    ${response.status === 404 && create}
    ${!(shown instanceof Failure) && html`<${Delete} ...${target} />`}
    ${events.length > 0 && html`<${Timeline} events=${events} />`}`;
}

/** Throws a `Failure`. @param {string} path @param {Response} response @returns {Promise<Version>} */
async function versionOf(path, response) {
  if (response.ok) return { path, headers: response.headers, ...(await contentOf(response)) };
  const failure = await failureOf(response, 'get');
  if (failure.reason !== 'not_found') throw failure;
  if (path.includes('?')) throw new Failure('A client has just changed this key. Read it again.');
  const isDeleted = response.headers.has(DELETED);
  throw new Failure(`This key ${isDeleted ? 'is deleted or has expired' : 'does not exist'}.`, 404);
}

/** @param {Target} target @param {string} path @param {Response} response */
async function single(target, path, response) {
  const version = await versionOf(path, response);
  // The ETag of a compressed response has a suffix.
  const tags = [/\w+/.exec(response.headers.get('ETag')?.replace(/^W\//, '') ?? '')?.[0]];
  return html`<div class="versions"><${Figure} target=${{ ...target, tags }} version=${version} /></div>`;
}

/** @param {Target} target @param {string} path @param {Response} list */
async function siblings(target, path, list) {
  const [, ...tags] = (await list.text()).trim().split('\n');
  const paths = tags.slice(0, MAX_SIBLINGS).map((tag) => `${path}?vtag=${tag}`);
  const versions = await Promise.all(paths.map(async (each) => versionOf(each, await send(each))));
  const common = commonLines(versions);
  return html`
    <p>
      This key has ${tags.length} siblings, because clients wrote it concurrently. Reads return all of them, until you keep or edit one.
      ${tags.length > MAX_SIBLINGS && ` The console shows the first ${MAX_SIBLINGS}.`}
      ${common && html` Lines that not all of them have are <mark>marked</mark>.`}
    </p>
    <div class="versions">
      ${versions.map((version) => html`<${Figure} target=${{ ...target, tags }} version=${version} common=${common} />`)}
    </div>`;
}

/** The comma of a line of JSON depends on the next line. @param {string} line */
function withoutComma(line) {
  return line.replace(/,$/, '');
}

/** The lines that all values have; undefined if there are none, or no two values. @param {Version[]} versions */
function commonLines(versions) {
  const [first, ...others] = versions
    .filter((version) => !version.headers.has(DELETED))
    .map((version) => new Set(version.text.split('\n').map(withoutComma)));
  if (!others.length) return undefined;
  const common = [...first].filter((line) => line && others.every((lines) => lines.has(line)));
  return common.length ? new Set(common) : undefined;
}

/** @param {string} text @param {Set<string>} common */
function marked(text, common) {
  /** @type {{ isCommon: boolean, text: string }[]} */
  const runs = [];
  for (const line of text.split(/(?<=\n)/)) {
    const isCommon = line === '\n' || common.has(withoutComma(line.replace(/\n$/, '')));
    const last = runs.at(-1);
    if (last?.isCommon === isCommon) last.text += line;
    else runs.push({ isCommon, text: line });
  }
  return runs.map((run) => (run.isCommon ? run.text : html`<mark>${run.text}</mark>`));
}

/** @param {{ target: Target, version: Version, common?: Set<string> }} props */
function Figure({ target, version, common }) {
  const [, tag] = version.path.split('?vtag=');
  const { path, headers, size, isWhole, text, json = '' } = version;
  const time = headers.get('Last-Modified');
  const revision = headers.get('X-Gramme-Revision');
  const written = time && `, written ${time}${revision ? `, revision ${revision}` : ''}`;
  const download = html`<a href=${path} download="">Download</a>`;
  // Only a data type has no time, so a value cannot pass for one.
  const dataType = !time && DATA_TYPE.exec(json)?.[1];
  const left = Number(headers.get('X-Gramme-Expires-In'));
  const end = left ? `, expires in ${duration(left)}` : '';
  if (dataType)
    return html`
      <figure>
        <figcaption>data type ${dataType}${end} ${download}</figcaption>
        <${DataType} json=${json} />
        ${dataType === 'map' && html`<div class="actions"><${MapEditor} ...${target} /></div>`}
      </figure>`;
  if (headers.has(DELETED))
    return html`<figure><figcaption>deleted${written}</figcaption><p class="deleted">A client deleted the key.</p></figure>`;
  const type = textOf(nameOf(headers.get('Content-Type') ?? ''));
  return html`
    <figure>
      <figcaption>${type}, ${!isWhole && 'at least '}${bytes(size)}${written} ${download}</figcaption>
      <pre tabindex="0" role="group" aria-label="Value">${common ? marked(text, common) : text}</pre>
      <div>
        <small>${remark(version)}</small>
        <${Metadata} address=${target.address} headers=${headers} />
        <div class="actions">
          ${!obstacle(version) && html`<${Editor} ...${target} tag=${tag} />`}
          ${tag && html`<${Keep} ...${target} tag=${tag} />`}
        </div>
      </div>
    </figure>`;
}

/** Why the console cannot edit a value; empty if it can. @param {Version} version */
function obstacle({ headers, isBinary, redis }) {
  const encoding = storedEncoding(headers);
  if (redis) return `A ${redis}. Change it with a Redis client.`;
  if (isBinary)
    return 'The value is not text, so these are its bytes. The console cannot edit them.';
  if (encoding) return `The console cannot edit a value with the encoding ${encoding}.`;
  return charsetObstacle(headers.get('Content-Type') ?? '');
}

/** @param {Version} version */
function remark(version) {
  const { size, isWhole, isCut } = version;
  const empty = isWhole ? 'The value is empty.' : 'The browser cannot decode or receive the value.';
  return [
    !size && empty,
    obstacle(version),
    size && isCut && 'This is only the beginning. Download the value to see all of it.',
  ]
    .filter(Boolean)
    .join(' ');
}
