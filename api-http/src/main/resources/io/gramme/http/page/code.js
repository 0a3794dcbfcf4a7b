/** A field for a text, with numbered lines and the colors of JSON. */
import { html } from './html.js';
import { faultOf } from './json.js';
import { Failure } from './requests.js';
import { h } from './vendor/preact.mjs';

const MAX_COLORED = 64 * 1000; // characters; each keystroke colors all of them
/** It also fits a text that is not valid yet. */
const PART = /("(?:[^"\\]|\\.)*"?)(?=(\s*:)?)|(-?\d[\d.eE+-]*|true|false|null)|\w+|\s+|./gs;

/** Throws a `Failure` that names the place of the first fault. @param {string} text @param {string} advice */
export function requireJson(text, advice) {
  const fault = faultOf(text);
  if (!fault) return;
  const place = `line ${fault.line}, column ${fault.column}`;
  throw new Failure(`The text is not valid JSON: ${place} needs ${fault.expected}. ${advice}`);
}

/**
 * A text field has only one color. Its text is therefore transparent, and lies over a colored copy.
 *
 * @param {{ isJson: boolean, value: string }} props - and the other attributes of the field
 */
export function Code({ isJson, ...field }) {
  const isColored = isJson && field.value.length <= MAX_COLORED;
  return html`
    <label>
      Your text
      <span class=${isColored ? 'code' : ''}>
        ${isColored && html`<span class="lines" aria-hidden="true">${lines(field.value)}</span>`}
        <textarea name="Value" rows="12" ...${field} />
      </span>
    </label>`;
}

/** Without templates, which are read again for each of thousands of parts. @param {string} text */
function lines(text) {
  const faulty = text.trim() && faultOf(text)?.line;
  return text
    .split(/\r\n?|\n/)
    .map((line, i) => h('span', { class: i + 1 === faulty ? 'faulty' : '' }, colored(line)));
}

/** @param {string} line */
function colored(line) {
  return Array.from(line.matchAll(PART), ([part, string, colon, literal]) => {
    if (string) return h('span', { class: colon ? 'name' : 'string' }, part);
    return literal ? h('span', { class: 'literal' }, part) : part;
  });
}
