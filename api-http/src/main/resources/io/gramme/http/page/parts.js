/** What all views of the data consist of: fields, failures, and lists in pages. */
import { link, linkWith } from './address.js';
import { html } from './html.js';
import { bytesOf, label, nameOf, textOf, typed } from './names.js';
import { attempt, Failure, PAGE, position, read } from './requests.js';
import { grantsView } from './user.js';

/** @typedef {import('./address.js').Address} Address */

/**
 * A field for a name.
 *
 * @param {{ title: string, name?: string, hint?: string, isRequired?: boolean }} props
 */
export function Field({ title, name = '', hint, isRequired }) {
  return html`
    <label>
      ${title}
      <input name=${title} defaultValue=${textOf(name)} placeholder=${hint} required=${isRequired}
             spellcheck=${false} autocapitalize="off" autocomplete="off" />
    </label>`;
}

/**
 * The handler of a form.
 *
 * @param {(nameIn: (title: string) => string, form: FormData) => void} use
 */
export function submitted(use) {
  return (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (event.target));
    use((title) => typed(String(form.get(title))), form);
  };
}

/** The text of the only field with a name. @param {string} name */
export function valueIn(name) {
  return /** @type {HTMLInputElement} */ (document.getElementsByName(name)[0]).value.trim();
}

/** @param {{ failure: Failure, children?: unknown }} props */
export function Failed({ failure, children }) {
  const isFault = failure.status !== 403 && failure.status !== 404;
  return html`
    <div class=${isFault ? 'failure fault' : 'failure'} role="status">
      <p>${failure.message}</p>
      ${failure.detail && html`<small>${failure.detail}</small>`}
      ${children}
    </div>`;
}

/** @param {{ names: string[], addressOf: (name: string) => Address }} props */
export function Names({ names, addressOf }) {
  const isLong = names.some((name) => bytesOf(name).length > 20);
  return html`
    <ul class=${isLong ? 'names long' : 'names'}>
      ${names.map((name) => html`<li><a href=${link(addressOf(name))}>${label(name)}</a></li>`)}
    </ul>`;
}

/** @param {{ address: Address, continuation?: string }} props */
export function Pages({ address, continuation }) {
  const isFirst = !address.options?.continuation;
  if (isFirst && !continuation) return null;
  return html`
    <nav class="pages" aria-label="Pages">
      ${!isFirst && html`<a href=${linkWith(address, { continuation: '' })}>First page</a>`}
      ${continuation && html`<a rel="next" href=${linkWith(address, { continuation: nameOf(continuation) })}>Next page</a>`}
    </nav>`;
}

/** A name of a response in the spelling of the page. @param {string} encoded */
export function received(encoded) {
  return nameOf(bytesOf(encoded));
}

/**
 * One page of a list of the API: buckets from a quorum, or keys from one replica of each partition.
 *
 * @param {Address} address
 * @param {'buckets' | 'keys'} kind
 * @param {unknown} [list] - a component with the props of `Names`
 * @param {string} [advice] - for an empty list
 */
export async function listed(address, kind, list = Names, advice = '') {
  const { type, bucket } = address;
  const path = `types/${type}/buckets${kind === 'keys' ? `/${bucket}/keys` : ''}`;
  const query = `max=${PAGE}&encoded=true${kind === 'buckets' ? '&quorum=true' : ''}`;
  const body = await attempt(read(`${path}?${query}${position(address)}`, `list_${kind}`));
  if (body instanceof Failure)
    return (
      (body.status === 403 && !bucket && (await grantsView(type))) ||
      html`<${Failed} failure=${body} />`
    );
  /** @type {NamePage} */
  const page = JSON.parse(body);
  const names = (page[kind] ?? []).map(received);
  /** @param {string} name */
  const addressOf = (name) => (bucket ? { type, bucket, key: name } : { type, bucket: name });
  return html`
    ${!names.length && html`<p class="note">No ${kind} found. ${advice}</p>`}
    <${list} names=${names} addressOf=${addressOf} />
    ${!page.complete && html`<p class="note">The list is incomplete, because some partitions could not be read.</p>`}
    <${Pages} address=${address} continuation=${page.continuation} />`;
}
