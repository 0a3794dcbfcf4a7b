/** The bucket types, each with the meaning of its properties. */
import { link } from './address.js';
import { html } from './html.js';
import { Failed, Pages } from './parts.js';
import { readProperties, summary } from './properties.js';
import { attempt, Failure, PAGE, read } from './requests.js';

const COLUMNS = Object.keys(summary(new Map()));

/** @param {import('./address.js').Address} address @param {number} [members] - of the ring */
export async function typesView(address, members) {
  const body = await attempt(read('types', 'get_bucket_type'));
  if (body instanceof Failure)
    return html`<${Failed} failure=${body}><p>To open a bucket or a key, enter its name under “Go to”.</p></${Failed}>`;
  /** @type {string[]} */
  const all = JSON.parse(body).types;
  const rest = all.sort().filter((type) => type > (address.options?.continuation ?? ''));
  const rows = await Promise.all(rest.slice(0, PAGE).map((type) => row(type, members)));
  return html`
    <table class="types">
      <thead>
        <tr><th scope="col">Type</th>${COLUMNS.map((title) => html`<th scope="col">${title}</th>`)}</tr>
      </thead>
      <tbody>${rows}</tbody>
    </table>
    <${Pages} address=${address} continuation=${rest.length > PAGE ? rest[PAGE - 1] : ''} />`;
}

/** @param {string} type @param {number} [members] */
async function row(type, members) {
  const properties = await readProperties({ type });
  const cells =
    properties instanceof Failure
      ? html`<td colspan=${COLUMNS.length}>${properties.message}</td>`
      : Object.entries(summary(properties, members)).map(
          ([title, text]) => html`<td data-label=${title}>${text}</td>`,
        );
  return html`<tr><th scope="row"><a href=${link({ type })}>${type}</a></th>${cells}</tr>`;
}
