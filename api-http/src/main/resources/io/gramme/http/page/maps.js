/** Creates and edits a map as JSON. A save sends only the differences, so that those of other clients remain. */
import { Code, requireJson } from './code.js';
import { mapOperation } from './difference.js';
import { Editor } from './editor.js';
import { html } from './html.js';
import { fields } from './json.js';
import { indented } from './layout.js';
import { changing } from './leaving.js';
import {
  bucketPath,
  Failure,
  failureOf,
  isUnconfirmed,
  read,
  send,
  unconfirmed,
} from './requests.js';

const EXPIRES_IN = 'X-Gramme-Expires-In';
const EXAMPLE =
  '{"name_register": "Ann", "visits_counter": 1, "tags_set": ["new"], "paid_flag": true}';

/** @param {import('./address.js').Address} address */
function pathOf(address) {
  return `${bucketPath(address)}/datatypes/${address.key}`;
}

export class MapEditor extends Editor {
  /** The value that the user edits; absent for a new map. @type {string | undefined} */
  before;
  /** Whether a save may have taken effect. Another one could count its increments twice. */
  isInDoubt = false;

  async load() {
    if (this.props.context) {
      const map = fields(await read(pathOf(this.props.address), 'get'));
      this.before = map.get('value');
      this.seen = JSON.parse(map.get('context') ?? '""');
    }
    this.text = this.before ? indented(this.before) : '';
  }

  /** @param {import('./address.js').Address} address */
  async save(address) {
    requireJson(this.text, 'Correct it.');
    if (!/^\s*\{/.test(this.text)) throw new Failure(`A map is an object, such as ${EXAMPLE}.`);
    const operation = mapOperation(this.text, this.before);
    if (operation) await changing(this.update(pathOf(address), operation));
    return true;
  }

  /** @param {string} path @param {string} operation */
  async update(path, operation) {
    if (this.isInDoubt)
      throw new Failure('The console does not send a change twice. Reload it to see the map.');
    this.isInDoubt = true;
    const current = await this.current(path).catch((failure) => {
      this.isInDoubt = false;
      throw failure;
    });
    await read(path, 'put', request(operation, this.seen, current)).catch((failure) => {
      this.isInDoubt = isUnconfirmed(failure);
      throw unconfirmed(failure, 'Reload the console, and check the map before you retry.');
    });
  }

  /** The response to a read of this moment. Throws a `Failure`. @param {string} path */
  async current(path) {
    const response = await send(path);
    if (!response.ok && response.status !== 404) throw await failureOf(response, 'get');
    await response.body?.cancel();
    if (response.ok === Boolean(this.before)) return response;
    const reason = response.ok ? 'exists already' : 'is now deleted or has expired';
    throw new Failure(`Your text is not saved, because the key ${reason}.`);
  }

  inputs() {
    return html`
      <${Code} isJson placeholder=${EXAMPLE} ...${this.bound('text')} />
      <small>
        The name of a field ends with _counter, _register, _flag, _set or _map. A save sends only your changes, and a counter changes by the difference.
      </small>`;
  }
}

/**
 * A browser sends a request again by itself if a used connection breaks. A replica recognizes that copy by the
 * identity of the write, but stores the identity of an increment only beside a remove. The request therefore removes
 * a field that does not exist. That field has the name of the nonce, so all copies go to one replica.
 * Its time is that of the node, because the clock of a browser can be wrong.
 *
 * @param {string} operation @param {string} context - empty for a new map @param {Response} current
 */
function request(operation, context, current) {
  const nonce = Math.floor(Math.random() * 2 ** 40).toString(16);
  const micros = 1000 * (Date.parse(current.headers.get('Date') ?? '') || Date.now());
  const parts = fields(operation);
  const remove = [...JSON.parse(parts.get('remove') ?? '[]'), `${nonce}_flag`];
  const rest = JSON.stringify({ remove, context: context || undefined });
  return {
    method: 'POST',
    headers: {
      'Content-Type': 'application/json',
      'X-Gramme-Write': `${micros} ${nonce} corrected`,
      // An update without a lifetime would make the key permanent.
      ...(current.ok && { [EXPIRES_IN]: current.headers.get(EXPIRES_IN) ?? '0' }),
    },
    body: `{"update":${parts.get('update')},${rest.slice(1)}`,
  };
}
