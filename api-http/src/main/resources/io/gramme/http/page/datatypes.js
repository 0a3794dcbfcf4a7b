/** The values of counters, sets, maps and HyperLogLogs. Numbers keep all their digits. */
import { html } from './html.js';
import { fields } from './json.js';
import { count } from './words.js';

const MAX_ITEMS = 500; // of one set or map
export const FIELD = /^(.*)_([a-z]+)$/s;

/** @param {{ json: string }} props - the document of a data type */
export function DataType({ json }) {
  const document = fields(json);
  const kind = JSON.parse(document.get('type') ?? '""');
  return html`<div class=${`datatype of-${kind}`}><${Value} kind=${kind} json=${document.get('value')} /></div>`;
}

/** @param {{ kind: string, json: string }} props */
function Value({ kind, json }) {
  switch (kind) {
    case 'set':
    case 'gset':
      return html`<${Elements} elements=${JSON.parse(json)} />`;
    case 'map':
      return html`<${Fields} all=${[...fields(json)]} />`;
    case 'hll':
      return html`<span>about <b>${json}</b> distinct elements</span>`;
    case 'counter':
      return html`<b>${json}</b>`;
    case 'flag':
      return json === 'true' ? 'enabled' : 'disabled';
    default:
      return html`<span class="stored">${JSON.parse(json)}</span>`;
  }
}

/** @param {{ elements: string[] }} props */
function Elements({ elements }) {
  return html`
    <ul class="elements">${elements.slice(0, MAX_ITEMS).map((element) => html`<li class="stored">${element}</li>`)}</ul>
    <small>${amount(elements.length, 'element')}</small>`;
}

/** @param {{ all: [string, string][] }} props */
function Fields({ all }) {
  return html`
    <dl class="fields">
      ${all.slice(0, MAX_ITEMS).map(([field, json]) => {
        const [, name, kind] = FIELD.exec(field) ?? [];
        return html`
          <div class=${`of-${kind}`}>
            <dt><span class="stored">${name}</span> <small>${kind}</small></dt>
            <dd><${Value} kind=${kind} json=${json} /></dd>
          </div>`;
      })}
    </dl>
    ${(!all.length || all.length > MAX_ITEMS) && html`<small>${amount(all.length, 'field')}</small>`}`;
}

/** @param {number} size @param {string} noun */
function amount(size, noun) {
  return `${size > MAX_ITEMS ? `the first ${MAX_ITEMS} of ` : ''}${count(size, noun)}`;
}
