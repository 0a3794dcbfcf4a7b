/** Keys as a table: the top-level fields of JSON values as columns, or the beginning of other values. */
import { link } from './address.js';
import { bytesIn, readAll } from './batch.js';
import { html } from './html.js';
import { Declare } from './indexes.js';
import { compact, fields, isJson } from './json.js';
import { label } from './names.js';
import { plain } from './properties.js';
import { redisEntries, redisKind } from './redis.js';
import { attempt, denial, Failure } from './requests.js';
import { Component } from './vendor/preact.mjs';
import { count, shortened } from './words.js';

const MAX_COLUMNS = 20;
const MAX_CELL = 60; // characters

/** @typedef {import('./address.js').Address} Address */
/** @typedef {import('./action.js').May} May */
/** @typedef {{ key: string, term?: string }} Result */
/** @typedef {{ cells?: Map<string, string>, text?: string, remark?: string }} Content - the cells are JSON */

/** Without their values, the table still shows the keys. @param {Address} address @param {May} may @param {Result[]} results */
export async function recordsOf(address, may, results) {
  if (!results.length) return null;
  const stored = may('get')
    ? await attempt(
        readAll(
          address,
          results.map(({ key }) => key),
        ),
      )
    : new Failure(denial('get'));
  const rows = results.map((result, i) => ({
    ...result,
    ...(stored instanceof Failure ? {} : contentOf(stored[i])),
  }));
  return html`
    ${stored instanceof Failure && html`<p class="note">The values are missing. ${stored.message} ${stored.detail}</p>`}
    <${Records} address=${address} may=${may} rows=${rows} />`;
}

/** @param {import('./batch.js').Stored} stored @returns {Content} */
function contentOf({ begun, error, type, json, siblings }) {
  if (begun === false) return { remark: 'not read: open the key to see its value' };
  if (error) return { remark: error };
  if (type) return { text: `${type} ${json}` };
  if (siblings.length !== 1)
    return { remark: siblings.length ? `${siblings.length} siblings` : 'deleted or expired' };
  const [{ content_type: contentType, value_encoding: encoding, text }] = siblings;
  const entries = redisKind(contentType) && redisEntries(contentType, bytesIn(siblings[0]));
  if (entries) return { text: `${redisKind(contentType)} ${entries.lines.join(', ')}` };
  if (encoding === 'base64') return { remark: 'binary value' };
  if (/^\s*\{\s*"/.test(text) && isJson(text)) return { cells: fields(text) };
  if (encoding === 'json') return { text: compact(text) };
  return text ? { text } : { remark: 'empty value' };
}

/** @typedef {{ address: Address, may: May, rows: (Result & Content)[] }} Props */

/** @extends {Component<Props>} */
class Records extends Component {
  columns = [...new Set(this.props.rows.flatMap(({ cells }) => [...(cells?.keys() ?? [])]))];
  /** @type {string | undefined} */
  chosen;
  /** @type {{ current?: HTMLElement }} */
  frame = {};
  /** Whether the columns need the whole window. */
  isWide = false;

  componentDidMount() {
    const { scrollWidth = 0, clientWidth = 0 } = this.frame.current ?? {};
    this.isWide = scrollWidth > clientWidth;
    if (this.isWide) this.forceUpdate();
  }

  /** @param {string} column */
  heading(column) {
    const choose = () => {
      this.chosen = this.chosen === column ? undefined : column;
      this.forceUpdate();
    };
    return html`
      <th scope="col">
        <button type="button" title="Index this field" aria-pressed=${this.chosen === column} onClick=${choose}>${shortened(column, MAX_CELL)}</button>
      </th>`;
  }

  /** @param {string} column */
  declaration(column) {
    const cells = this.props.rows
      .map((row) => row.cells?.get(column) ?? 'null')
      .filter((json) => json !== 'null');
    if (cells.length > 0 && cells.every((json) => json.startsWith('{')))
      return html`<p role="status">An object has no term. The command “index add” declares an index on a field inside it.</p>`;
    return html`<${Declare} key=${column} ...${this.props} column=${column} cells=${cells} />`;
  }

  render() {
    const {
      address: { type, bucket },
      rows,
    } = this.props;
    const columns = this.columns.slice(0, MAX_COLUMNS);
    const hasTerms = rows[0].term !== undefined;
    return html`
      ${this.chosen !== undefined && this.declaration(this.chosen)}
      <div class=${this.isWide ? 'records wide' : 'records'} ref=${this.frame}>
        <table>
          <thead>
            <tr>
              ${hasTerms && html`<th scope="col">Term</th>`}
              <th scope="col">Key</th>
              ${columns.length ? columns.map((column) => this.heading(column)) : html`<th scope="col">Value</th>`}
            </tr>
          </thead>
          <tbody>
            ${rows.map(
              ({ key, term = '', cells, text = '', remark }) => html`
              <tr>
                ${hasTerms && html`<td class="term">${label(term)}</td>`}
                <th scope="row"><a href=${link({ type, bucket, key })}>${label(key)}</a></th>
                ${
                  cells
                    ? columns.map(
                        (column) => html`<td>${shortened(plain(cells.get(column)), MAX_CELL)}</td>`,
                      )
                    : html`<td colspan=${columns.length || 1} class=${remark && 'note'}>${remark ?? shortened(text, MAX_CELL)}</td>`
                }
              </tr>`,
            )}
          </tbody>
        </table>
      </div>
      ${this.columns.length > MAX_COLUMNS && html`<small>The table omits ${count(this.columns.length - MAX_COLUMNS, 'further field')}.</small>`}`;
  }
}
