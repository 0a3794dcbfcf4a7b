/** Sets the lifetime that the writes of a bucket have by default. */
import { Action } from './action.js';
import { open } from './address.js';
import { html } from './html.js';
import { valueIn } from './parts.js';
import { setProperties } from './properties.js';
import { Failure } from './requests.js';
import { SECONDS } from './words.js';

/** @param {import('./indexes.js').Props} props */
export function Expiry({ address, may }) {
  const run = async () => {
    const amount = valueIn('TTL');
    if (!/^\d{1,10}$/.test(amount)) throw new Failure('Enter a whole number, or 0 for no expiry.');
    await setProperties(address, { gramme_expires_in: Number(amount) * SECONDS[valueIn('Unit')] });
    open(address);
  };
  return html`
    <details class="expiry">
      <summary>Change the expiry</summary>
      <div class="editor">
        <div class="pair">
          <label>TTL<input name="TTL" inputmode="numeric" placeholder="0 for never" autocomplete="off" /></label>
          <label>
            Unit
            <select name="Unit">${Object.keys(SECONDS).map((unit) => html`<option value=${unit}>${unit}s</option>`)}</select>
          </label>
        </div>
        <small>It applies to later writes without a TTL of their own. This change does not affect stored keys.</small>
        <${Action} title="Set the expiry" may=${may} needs="set_bucket" run=${run} />
      </div>
    </details>`;
}
