/** The bucket types, each with the meaning of its properties. */
import { Action } from './action.js';
import { link, open } from './address.js';
import { html } from './html.js';
import { isDots, typed } from './names.js';
import { Failed, Field, Pages, valueIn } from './parts.js';
import { createType, readProperties, summary } from './properties.js';
import { attempt, Failure, PAGE, read } from './requests.js';
import { grantsView } from './user.js';

const COLUMNS = Object.keys(summary(new Map()));
/** The properties of a new type, by what its keys contain. @type {Record<string, object>} */
const CONTENTS = {
  'values; concurrent writes are kept as siblings': { allow_mult: true },
  'values; the last write wins': { allow_mult: false },
  'values; one write at a time (consistent)': { gramme_consistent: true },
  maps: { datatype: 'map' },
  sets: { datatype: 'set' },
  'sets that only grow': { datatype: 'gset' },
  counters: { datatype: 'counter' },
  'estimates of distinct elements (HyperLogLog)': { datatype: 'hll' },
};

/** @param {import('./address.js').Address} address @param {number} [members] - of the ring */
export async function typesView(address, members) {
  const body = await attempt(read('types', 'get_bucket_type'));
  if (body instanceof Failure)
    return (
      (body.status === 403 && (await grantsView())) ||
      html`<${Failed} failure=${body}><p>To open a bucket or a key, enter its name under “Go to”.</p></${Failed}>`
    );
  /** @type {string[]} */
  const all = JSON.parse(body).types;
  const rest = all.sort().filter((type) => type > (address.options?.continuation ?? ''));
  const rows = await Promise.all(rest.slice(0, PAGE).map((type) => row(type, members)));
  return html`
    <${NewType} />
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

/** The permission depends on the name, so only the request shows whether the user has it. */
function NewType() {
  const run = async () => {
    const type = typed(valueIn('Name'));
    if (!type || isDots(type)) throw new Failure('Enter a name.');
    await createType(type, CONTENTS[valueIn('Content')]);
    open({ type });
  };
  return html`
    <details class="new-type">
      <summary>New type</summary>
      <div class="editor">
        <div class="texts">
          <${Field} title="Name" />
          <label>
            Content
            <select name="Content">${Object.keys(CONTENTS).map((text) => html`<option>${text}</option>`)}</select>
          </label>
        </div>
        <${Action} title="Create the type" may=${() => true} needs="set_bucket_type" question="A type cannot be deleted. Create it?" run=${run} />
      </div>
    </details>`;
}
