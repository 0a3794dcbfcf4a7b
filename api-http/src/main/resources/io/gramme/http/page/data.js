/** The part of the page for developers: loads the view that the address after `#` selects. */
import { readPermissions } from './action.js';
import { link, open, parse } from './address.js';
import { Buckets } from './buckets.js';
import { changesView } from './changes.js';
import { Editor } from './editor.js';
import { Expiry } from './expiry.js';
import { html } from './html.js';
import { Indexes } from './indexes.js';
import { keysView } from './keys.js';
import { mayLeave } from './leaving.js';
import { MapEditor } from './maps.js';
import { label } from './names.js';
import { Failed, Field, listed, submitted } from './parts.js';
import { PropertyList, readProperties } from './properties.js';
import { queryView } from './query.js';
import { cancelRequests, Failure } from './requests.js';
import { typesView } from './types.js';
import { valueView } from './value.js';

/** @typedef {import('./address.js').Address} Address */
/** @typedef {{ title: string, content: object }} DataView */

/**
 * Passes the view of the address to `show`, now and after each change. It is null without an address.
 *
 * @param {(change: { data?: DataView | null, isLoading: boolean }) => void} show
 * @param {() => Promise<Overview | null>} overview - returns the latest one
 */
export function followAddress(show, overview) {
  let latest = 0;
  let shown = location.hash;
  /** A page cannot prevent a change of the address, so it puts that of its view back. */
  const stays = () => {
    if (mayLeave()) return false;
    if (location.hash !== shown) history.pushState(null, '', shown);
    return true;
  };
  const load = async () => {
    if (stays()) return;
    const [number, hash] = [++latest, location.hash];
    cancelRequests();
    if (hash) show({ isLoading: true });
    const data = hash ? await viewOf(hash, await overview(), number) : null;
    // The responses of two addresses can arrive in another order.
    if (number !== latest) return;
    // The user can type into the earlier view while this one loads.
    if (stays()) return show({ isLoading: false });
    shown = hash;
    const focused = document.activeElement;
    show({ data, isLoading: false });
    if (data && number > 1) restoreFocus(focused?.getAttribute('name'));
  };
  addEventListener('hashchange', load);
  load();
}

/** A new view has new elements. The focus stays in its field, or else moves to the title. @param {string | null} [field] */
function restoreFocus(field) {
  const target = (field && document.getElementsByName(field)[0]) || document.querySelector('h1');
  if (target) target.focus();
}

/**
 * @param {string} hash @param {Overview | null} overview
 * @param {number} number - differs for each view, so that no field keeps the text of an earlier one
 * @returns {Promise<DataView>}
 */
async function viewOf(hash, overview, number) {
  const parsed = parse(hash);
  const address = parsed ?? {};
  const { type, bucket, key } = address;
  const may = bucket ? await readPermissions(address) : () => false;
  const { main, properties } = parsed
    ? await partsOf(parsed, may, overview).catch((error) =>
        failed(new Failure('The console cannot read the response of the node.', 0, String(error))),
      )
    : failed(new Failure('This is not the address of a type, a bucket or a key.', 404));
  const name = key ?? bucket ?? type;
  const title = name ? label(name) : 'Bucket types';
  const content = html`
    <div class="data" key=${number}>
      <div class="title">
        <${Trail} address=${address} />
        <h1 tabindex="-1">${title}</h1>
      </div>
      <div class="view">${bucket && !key && html`<${Tabs} address=${address} />`}${main}</div>
      <aside>
        ${
          properties &&
          html`
          <${PropertyList} title=${bucket ? 'Bucket properties' : 'Type properties'} properties=${properties} members=${overview?.members.length}>
            ${bucket && !key && html`<${Expiry} address=${address} may=${may} />`}
          </${PropertyList}>`
        }
        ${bucket && !key && hasValues(properties) && html`<${Indexes} address=${address} />`}
        <${GoTo} address=${address} />
      </aside>
    </div>`;
  return { title, content };
}

/** @param {Failure} failure */
function failed(failure) {
  return { main: html`<${Failed} failure=${failure} />`, properties: undefined };
}

/** @param {import('./properties.js').Properties | Failure} [properties] */
function hasValues(properties) {
  return properties instanceof Map && !properties.has('gramme_datatype');
}

/** Null for the data types that the page cannot create. @param {import('./properties.js').Properties | Failure} properties */
function editorFor(properties) {
  if (properties instanceof Failure || hasValues(properties)) return Editor;
  return properties.get('datatype') === '"map"' ? MapEditor : null;
}

/** @param {Address} address @param {import('./action.js').May} may @param {Overview | null} overview */
async function partsOf(address, may, overview) {
  if (!address.type)
    return { main: await typesView(address, overview?.members.length), properties: undefined };
  const properties = await readProperties(address);
  const commandLine = overview?.command_line ?? 'gramme';
  const editor = editorFor(properties);
  const create = editor && html`<${editor} address=${address} may=${may} />`;
  const view = () => {
    if (address.key) return valueView(address, may, create);
    if (address.tab === 'index') return queryView(address, may);
    if (address.tab === 'changes') return changesView(address, may, commandLine);
    if (address.bucket) return keysView(address, may).then((keys) => [create, keys]);
    const advice = editor
      ? 'To begin one, enter its name under “Go to”, and store a key.'
      : 'A bucket begins when a client updates one of its keys. The console only shows this data type.';
    return listed(address, 'buckets', Buckets, advice).then(
      (list) => html`<h2>Buckets</h2>${list}`,
    );
  };
  return { main: await view(), properties };
}

/** The links to the levels above an address. @param {{ address: Address }} props */
function Trail({ address: { type, bucket, key } }) {
  if (!type) return null;
  return html`
    <nav class="trail" aria-label="Levels above">
      <a href=${link({})}>Bucket types</a>
      ${bucket && html`<a href=${link({ type })}>${label(type)}</a>`}
      ${bucket && key && html`<a href=${link({ type, bucket })}>${label(bucket)}</a>`}
    </nav>`;
}

/** @param {{ address: Address }} props */
function Tabs({ address: { type, bucket, tab: current } }) {
  /** @param {string} title @param {string} [tab] */
  const tabLink = (title, tab) =>
    html`<a href=${link({ type, bucket, tab })} aria-current=${tab === current ? 'page' : undefined}>${title}</a>`;
  return html`
    <nav class="tabs" aria-label="Views of the bucket">
      ${tabLink('Keys')}${tabLink('Index query', 'index')}${tabLink('Changes', 'changes')}
    </nav>`;
}

/** Opens a name without a list, for which a user can lack the permission. @param {{ address: Address }} props */
function GoTo({ address: { type = 'default', bucket, key } }) {
  const show = submitted((nameIn) =>
    open({ type: nameIn('Type') || 'default', bucket: nameIn('Bucket'), key: nameIn('Key') }),
  );
  const requireBucket = (/** @type {Event} */ event) => {
    const { Bucket, Key } = /** @type {HTMLFormElement} */ (event.currentTarget);
    Bucket.setCustomValidity(Key.value && !Bucket.value ? 'Enter the bucket of this key.' : '');
  };
  return html`
    <form aria-labelledby="go" onSubmit=${show} onInput=${requireBucket}>
      <h2 id="go">Go to</h2>
      <${Field} title="Type" name=${type} hint="default" />
      <${Field} title="Bucket" name=${bucket} hint="all" />
      <${Field} title="Key" name=${key} hint="all" />
      <button>Show</button>
    </form>`;
}
