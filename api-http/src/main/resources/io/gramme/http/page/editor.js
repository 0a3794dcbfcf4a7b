/** Creates, edits and deletes a value, and resolves siblings. No change replaces one that the user has not seen. */
import { Action } from './action.js';
import { open } from './address.js';
import { kept, readOne, write } from './batch.js';
import { Code, requireJson } from './code.js';
import { JSON_TYPE } from './content.js';
import { html } from './html.js';
import { formatted } from './json.js';
import { typed } from './names.js';
import { redisKind } from './redis.js';
import { Failure } from './requests.js';
import { Component } from './vendor/preact.mjs';

const MAX_FORMATTED = 64 * 1000; // characters; the white space must not exceed the limit of a value
const CHANGED = 'Another client has changed this key. Reload the console to see its value.';
const OF_REDIS = 'The console does not write or replace hashes and sets. Use a Redis client.';

/** @typedef {import('./address.js').Address} Address */
/** @typedef {import('./batch.js').StoredSibling} StoredSibling */

/**
 * @typedef {object} Props
 * @property {Address} address - without a key, the user names a new one
 * @property {import('./action.js').May} may
 * @property {string} [context] - of the versions that the page shows; absent if the key has no value
 * @property {string} [tag] - selects one of several siblings
 */

/** The sibling that the page shows. Throws a `Failure`. @param {Props} props */
async function shown({ address, tag }) {
  const { siblings, readAt } = await readOne(address);
  const sibling = siblings.find((each) => !each.deleted && (!tag || each.vtag === tag));
  if (!sibling) throw new Failure(CHANGED);
  return { sibling, readAt };
}

/** @param {StoredSibling} sibling */
function readable({ deleted, content_type: type, value_encoding: encoding, text }) {
  if (deleted) return '(deleted)';
  if (redisKind(type)) return `(a Redis ${redisKind(type)})`;
  if (encoding === 'base64') return '(bytes that are no text)';
  return encoding === 'json' ? indented(text) : text;
}

/** @param {string} json */
export function indented(json) {
  const lines = formatted(json, MAX_FORMATTED);
  return lines.length > MAX_FORMATTED ? json : lines;
}

/** @param {Props} props @param {object} change */
async function replace({ address, context = '' }, change) {
  if (!(await write(address, context, change))) throw new Failure(CHANGED);
  open(address);
}

/** @param {Props} props */
export function Delete(props) {
  return html`
    <${Action} title="Delete" may=${props.may} needs="delete" question="Delete this key?" run=${() => replace(props, { delete: true })} />`;
}

/** Replaces all siblings by one of them. @param {Props} props */
export function Keep(props) {
  const run = async () => {
    const { sibling, readAt } = await shown(props);
    await replace(props, kept(sibling, readAt));
  };
  return html`<${Action} title="Keep this one" may=${props.may} needs="put" question="Discard the other siblings?" run=${run} />`;
}

/** @extends {Component<Props>} */
export class Editor extends Component {
  isOpen = false;
  key = '';
  contentType = 'application/json';
  text = '';
  /** The context of the versions that a save replaces. Preact overwrites fields named `context` and `base`. */
  seen = '';
  /** The version whose metadata a save keeps. @type {{ sibling: StoredSibling, readAt: number } | undefined} */
  original;
  /** The state that has prevented the last save. @type {import('./batch.js').Stored | undefined} */
  conflict;

  begin = async () => {
    this.seen = this.props.context ?? '';
    this.original = this.seen ? await shown(this.props) : undefined;
    if (redisKind(this.original?.sibling.content_type)) throw new Failure(OF_REDIS);
    if (this.original?.sibling.value_encoding === 'base64')
      throw new Failure('The stored bytes are no text, so the console cannot edit them.');
    this.contentType = this.original?.sibling.content_type ?? this.contentType;
    this.text = this.original ? readable(this.original.sibling) : '';
    this.conflict = undefined;
    this.toggle();
  };

  toggle = () => {
    this.isOpen = !this.isOpen;
    this.forceUpdate();
  };

  /** The address that a save changes. Throws a `Failure`. */
  target() {
    const { type, bucket, key = typed(this.key) } = this.props.address;
    if (!key) throw new Failure('Enter a key.');
    return { type, bucket, key };
  }

  save = async () => {
    const address = this.target();
    // After a conflict, the original is the value of the other client.
    if (redisKind(this.contentType.trim()) || redisKind(this.original?.sibling.content_type))
      throw new Failure(OF_REDIS);
    if (JSON_TYPE.test(this.contentType))
      requireJson(this.text, 'Correct it, or change the content type.');
    if (await write(address, this.seen, this.change())) return open(address);
    this.conflict = await readOne(address);
    const values = this.conflict.siblings.filter((each) => !each.deleted);
    this.seen = (values.length && this.conflict.context) || '';
    if (values.length === 1) this.original = { sibling: values[0], readAt: this.conflict.readAt };
    this.forceUpdate();
  };

  change() {
    // A text field returns each end of a line as \n.
    const stored = this.original?.sibling.text ?? '';
    const hasReturns = stored.includes('\r\n') && !/(?<!\r)\n/.test(stored);
    return {
      ...(this.original && kept(this.original.sibling, this.original.readAt)),
      content_type: this.contentType,
      content_encoding: undefined,
      value_encoding: 'text',
      value: hasReturns ? this.text.replace(/\r?\n/g, '\r\n') : this.text,
    };
  }

  /** The attributes of a field. @param {'key' | 'contentType' | 'text'} name */
  bound(name) {
    const onInput = (/** @type {InputEvent} */ { target }) => {
      this[name] = /** @type {HTMLInputElement} */ (target).value;
      // A conflict concerns the key that had it.
      if (name === 'key')
        Object.assign(this, { seen: '', original: undefined, conflict: undefined });
      this.forceUpdate();
    };
    return {
      value: this[name],
      onInput,
      spellcheck: false,
      autocapitalize: 'off',
      autocomplete: 'off',
    };
  }

  inputs() {
    return html`
      <label>Content type<input name="Content type" ...${this.bound('contentType')} /></label>
      <div class="texts">
        <${Code} isJson=${JSON_TYPE.test(this.contentType)} ...${this.bound('text')} />
        ${this.conflict && html`<${Conflict} siblings=${this.conflict.siblings} />`}
      </div>`;
  }

  render() {
    const { address, may, context, tag } = this.props;
    const title = context ? 'Edit' : address.key ? 'Create' : 'New key';
    if (!this.isOpen)
      return html`<${Action} title=${title} may=${may} needs="put" run=${this.begin} />`;
    return html`
      <section class="editor" aria-label=${title}>
        ${!address.key && html`<label>Key<input name="Name" ...${this.bound('key')} /></label>`}
        ${this.inputs()}
        ${tag && html`<small>Your text replaces all siblings.</small>`}
        <div class="actions">
          <${Action} key=${this.seen} title=${this.conflict ? 'Replace it with my text' : 'Save'} may=${may} needs="put" run=${this.save} />
          <button type="button" name="Cancel" onClick=${this.toggle}>Cancel</button>
        </div>
      </section>`;
  }
}

/** @param {{ siblings: StoredSibling[] }} props */
function Conflict({ siblings }) {
  return html`
    <div class="conflict failure fault" role="alert">
      <p>Your text is not saved, because ${siblings.length ? 'the key now has this value:' : 'the key is now deleted.'}</p>
      ${siblings.map((sibling) => html`<pre tabindex="0">${readable(sibling)}</pre>`)}
    </div>`;
}
