/** What a bucket contains: the number of its keys, and its declared indexes. */
import { Action } from './action.js';
import { link, open } from './address.js';
import { html } from './html.js';
import { typed } from './names.js';
import { setProperties } from './properties.js';
import { attempt, bucketPath, Failure, read } from './requests.js';
import { Component } from './vendor/preact.mjs';
import { count } from './words.js';

const MAX_COUNT = 100000; // keys
const BUILD_REFRESH = 1000; // milliseconds

/** @typedef {import('./address.js').Address} Address */
/** @typedef {{ address: Address }} OfBucket */
/** @typedef {{ address: Address, may: import('./action.js').May }} Props */

/** Throws a `Failure`. @param {Address} address @returns {Promise<DeclaredIndex[]>} */
async function readIndexes(address) {
  return JSON.parse(await read(`${bucketPath(address)}/indexes`, 'get_bucket')).indexes;
}

/** The keys appear before their count, which can take seconds. @extends {Component<OfBucket>} */
export class KeyCount extends Component {
  text = 'Counting the keys…';

  async componentDidMount() {
    const path = `${bucketPath(this.props.address)}/index/$bucket/_?count=true&max_results=${MAX_COUNT + 1}`;
    const body = await attempt(read(path, 'index'));
    const keys = body instanceof Failure ? 0 : JSON.parse(body).count;
    this.text =
      body instanceof Failure
        ? `The keys cannot be counted. ${body.message}`
        : `The bucket has ${keys > MAX_COUNT ? 'more than ' : ''}${count(Math.min(keys, MAX_COUNT), 'key')}.`;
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
            ({ name, field, built, building }) => html`
            <dt><a href=${link({ type, bucket, tab: 'index', options: { name: typed(name) } })}>${name}</a></dt>
            <dd>${field}, ${built ? 'built' : `building at ${building.join(', ')}`}</dd>`,
          )}
        </dl>
      </section>`;
  }
}

/** Declares an index on a top-level field. @param {Props & { column: string, hasIntegers: boolean }} props */
export function Declare({ address, may, column, hasIntegers }) {
  const name = `${column.toLowerCase().replace(/[^\p{L}\p{N}_.-]/gu, '_')}_${hasIntegers ? 'int' : 'bin'}`;
  const field = `/${column.replaceAll('~', '~0').replaceAll('/', '~1')}`;
  const run = async () => {
    const declared = new Map(
      (await readIndexes(address)).map((index) => [index.name, index.field]),
    );
    if (declared.has(name))
      throw new Failure(`The bucket has an index ${name} already, on ${declared.get(name)}.`);
    await setProperties(address, { gramme_indexes: Object.fromEntries(declared.set(name, field)) });
    open(address);
  };
  return html`
    <div class="actions" role="status">
      <p>An index <code>${name}</code> finds keys by the field <code>${field}</code>. The members build it from all values of the bucket.</p>
      <${Action} title="Declare the index" may=${may} needs="set_bucket" run=${run} />
    </div>`;
}
