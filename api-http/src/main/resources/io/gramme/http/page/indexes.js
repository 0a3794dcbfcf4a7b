/** What a bucket contains: the number of its keys, and its declared indexes. */
import { Action } from './action.js';
import { link, open } from './address.js';
import { html } from './html.js';
import { changing } from './leaving.js';
import { typed } from './names.js';
import { attempt, bucketPath, Failure, read, sending, unconfirmed } from './requests.js';
import { Component } from './vendor/preact.mjs';
import { count } from './words.js';

const MAX_COUNT = 100000; // keys
const BUILD_REFRESH = 1000; // milliseconds

/** @typedef {import('./address.js').Address} Address */
/** @typedef {{ address: Address }} OfBucket */
/** @typedef {{ address: Address, may: import('./action.js').May }} Props */

/** Throws a `Failure`. @param {Address} address @returns {Promise<DeclaredIndex[]>} */
export async function readIndexes(address) {
  return JSON.parse(await read(`${bucketPath(address)}/indexes`, 'get_bucket')).indexes;
}

/** The number of keys in words. Throws a `Failure`. @param {Address} address */
export async function countKeys(address) {
  const path = `${bucketPath(address)}/index/$bucket/_?count=true&quorum=true&max_results=${MAX_COUNT + 1}`;
  const keys = JSON.parse(await read(path, 'index')).count;
  return `${keys > MAX_COUNT ? 'more than ' : ''}${count(Math.min(keys, MAX_COUNT), 'key')}`;
}

/** The keys appear before their count, which can take seconds. @extends {Component<OfBucket>} */
export class KeyCount extends Component {
  text = 'Counting the keys…';

  async componentDidMount() {
    const keys = await attempt(countKeys(this.props.address));
    this.text =
      keys instanceof Failure
        ? `The keys cannot be counted. ${keys.message}`
        : `The bucket has ${keys}.`;
    this.forceUpdate();
  }

  render() {
    return html`<span>${this.text}</span>`;
  }
}

/** Follows the builds until they end. @extends {Component<OfBucket>} */
export class Indexes extends Component {
  /** @type {DeclaredIndex[] | Failure | undefined} */
  indexes;
  isShown = true;

  async componentDidMount() {
    while (this.isShown) {
      this.indexes = await attempt(readIndexes(this.props.address));
      this.forceUpdate();
      if (this.indexes instanceof Failure || this.indexes.every((index) => index.built)) return;
      await new Promise((resume) => setTimeout(resume, BUILD_REFRESH));
    }
  }

  componentWillUnmount() {
    this.isShown = false;
  }

  render() {
    const { type, bucket } = this.props.address;
    const all = Array.isArray(this.indexes) ? this.indexes : [];
    const note =
      this.indexes instanceof Failure
        ? this.indexes.message
        : 'None. To declare one, choose a column of the keys.';
    return html`
      <section class="indexes" aria-label="Indexes on fields">
        <h2>Indexes on fields</h2>
        ${this.indexes && !all.length && html`<small>${note}</small>`}
        <dl class="facts">
          ${all.map(
            (index) => html`
            <dt><a href=${link({ type, bucket, tab: 'index', options: { name: typed(index.name) } })}>${index.name}</a></dt>
            <dd>${index.field}, ${stateOf(index)}</dd>`,
          )}
        </dl>
      </section>`;
  }
}

/** @param {DeclaredIndex} index */
function stateOf({ built, building, unreachable }) {
  if (built) return 'built';
  return building.length
    ? `building at ${building.join(', ')}`
    : `unknown while these members are unreachable: ${unreachable.join(', ')}`;
}

/** How each kind of index compares its terms. @type {Record<string, string>} */
const KINDS = {
  num: 'as numbers',
  text: 'as texts, in any case',
  bin: 'as exact texts',
  int: 'as integers only',
};

/**
 * The kind that fits a column. Whole numbers get decimals too, because a later price can have a fraction. A leading zero
 * shows a code.
 *
 * @param {string[]} cells - as JSON
 */
function kindFor(cells) {
  const terms = cells
    .flatMap((json) => [JSON.parse(json)].flat(Infinity))
    .filter((term) => typeof term !== 'object' && term !== '');
  if (terms.length && terms.every((term) => /^-?(0|[1-9]\d*)(\.\d+)?(e[-+]?\d+)?$/i.test(term)))
    return 'num';
  return terms.some((term) => typeof term === 'string' && /\p{L}{2}/u.test(term)) ? 'text' : 'bin';
}

/** @typedef {Props & { column: string, cells: string[] }} OfColumn */

/** Declares an index on a top-level field. @extends {Component<OfColumn>} */
export class Declare extends Component {
  kind = kindFor(this.props.cells);

  render() {
    const { address, may, column } = this.props;
    const name = `${column.toLowerCase().replace(/[^\p{L}\p{N}_.-]/gu, '_')}_${this.kind}`;
    const field = `/${column.replaceAll('~', '~0').replaceAll('/', '~1')}`;
    const run = async () => {
      const other = (await readIndexes(address)).find((index) => index.name === name);
      if (other) throw new Failure(`The bucket has an index ${name} already, on ${other.field}.`);
      const path = `${bucketPath(address)}/indexes/${typed(name)}`;
      await changing(read(path, 'set_bucket', sending('PUT', { field }))).catch((failure) => {
        throw unconfirmed(failure, 'Try again.');
      });
      open(address);
    };
    const choose = (/** @type {Event} */ event) => {
      this.kind = /** @type {HTMLSelectElement} */ (event.target).value;
      this.forceUpdate();
    };
    return html`
      <div class="actions" role="status">
        <p>An index <code>${name}</code> finds keys by the field <code>${field}</code>. The members build it from all values of the bucket.</p>
        <select aria-label="Kind of the index" value=${this.kind} onChange=${choose}>
          ${Object.entries(KINDS).map(([kind, text]) => html`<option value=${kind}>Compare ${text}</option>`)}
        </select>
        <${Action} title="Declare the index" may=${may} needs="set_bucket" run=${run} />
      </div>`;
  }
}
