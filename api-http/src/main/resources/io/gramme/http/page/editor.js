/** Creates and edits a value, and merges siblings. A save changes only what the user has changed and seen. */
import { Action, isRepeated } from './action.js';
import { open } from './address.js';
import { bytesIn, CHANGED, readOne, valuesIn, write } from './batch.js';
import { charsetObstacle, decoded, encoded } from './charsets.js';
import { Code, requireJson } from './code.js';
import { JSON_TYPE } from './content.js';
import { html } from './html.js';
import { indented, Layout } from './layout.js';
import { drafts, mayClose } from './leaving.js';
import { Merge, merged } from './merge.js';
import { typed } from './names.js';
import { redisKind } from './redis.js';
import { Failure } from './requests.js';
import { Component } from './vendor/preact.mjs';

const OF_REDIS = 'The console does not write or replace hashes and sets. Use a Redis client.';

/** @typedef {import('./address.js').Address} Address */
/** @typedef {import('./batch.js').Stored} Stored */
/** @typedef {import('./batch.js').StoredSibling} StoredSibling */

/**
 * @typedef {object} Props
 * @property {Address} address - without a key, the user names a new one
 * @property {import('./action.js').May} may
 * @property {string} [context] - of the versions that the page shows; absent if the key has no value
 * @property {string[]} [tags] - of these versions
 * @property {string} [tag] - selects one of several siblings
 */

/** Null if the value is no text. @param {StoredSibling} value */
function textIn(value) {
  return value.content_encoding ? null : decoded(bytesIn(value), value.content_type ?? '');
}

/** Throws a `Failure` if a save would damage the value. @param {StoredSibling} value */
function layoutOf(value) {
  const [type, text] = [value.content_type ?? '', textIn(value)];
  if (redisKind(type)) throw new Failure(OF_REDIS);
  if (charsetObstacle(type)) throw new Failure(charsetObstacle(type));
  if (text === null)
    throw new Failure('The stored bytes are no text, so the console cannot edit them.');
  return new Layout(text, JSON_TYPE.test(type));
}

/** @extends {Component<Props>} */
export class Editor extends Component {
  isOpen = false;
  isSaving = false;
  /** Whether the user has closed the editor, whose button then gets the focus again. */
  isCancelled = false;
  key = '';
  contentType = 'application/json';
  text = '';
  /** The fields when the editor opened. */
  initial = { key: '', contentType: '', text: '' };
  layout = new Layout('');
  /** The context of the versions that a save replaces. Preact overwrites fields named `context` and `base`. */
  seen = '';
  /** Those of them that have a value, the edited one first. @type {StoredSibling[]} */
  values = [];
  /** The state that has prevented the last save. @type {Stored | undefined} */
  conflict;
  /** @type {{ current?: HTMLElement }} */
  section = {};

  /** Sets the fields from the current state of the key. Throws a `Failure`. */
  async load() {
    const { address, context, tag, tags = [] } = this.props;
    if (!context) return;
    const stored = await readOne(address);
    const values = valuesIn(stored);
    const edited = values.find((each) => !tag || each.vtag === tag);
    // The field shows a newer value, but not a further sibling.
    if (!edited || values.some((each) => each !== edited && !tags.includes(each.vtag)))
      throw new Failure(CHANGED);
    if (values.some((each) => each.omits_entries))
      throw new Failure(
        'A save would lose metadata or terms that only Protocol Buffers can store.',
      );
    this.layout = layoutOf(edited);
    this.seen = stored.context ?? '';
    this.values = [edited, ...values.filter((each) => each !== edited)];
    this.contentType = edited.content_type ?? '';
    this.text = this.layout.text;
  }

  begin = async () => {
    Object.assign(this, { key: '', text: '', conflict: undefined, isCancelled: false });
    await this.load();
    this.initial = { key: this.key, contentType: this.contentType, text: this.text };
    this.isOpen = true;
    this.forceUpdate(() => {
      /** @type {HTMLInputElement | null | undefined} */
      const field = this.section.current?.querySelector('[name=Name], textarea');
      field?.setSelectionRange(0, 0);
      field?.focus();
    });
  };

  close() {
    this.isOpen = false;
    drafts.delete(this);
    this.forceUpdate();
  }

  /** @param {MouseEvent} event */
  cancel = (event) => {
    if (isRepeated(event) || !mayClose(this)) return;
    this.isCancelled = true;
    this.close();
  };

  componentWillUnmount() {
    drafts.delete(this);
  }

  /**
   * Locks the editor during a save, and shows the key after it. Throws a `Failure`.
   *
   * @param {(address: Address) => Promise<boolean>} store - false after a conflict
   */
  async saving(store) {
    if (this.isSaving) return;
    const { type, bucket, key = typed(this.key) } = this.props.address;
    if (!key) throw new Failure('Enter a key.');
    this.isSaving = true;
    this.forceUpdate();
    try {
      if (!(await store({ type, bucket, key }))) return;
      this.close();
      open({ type, bucket, key });
    } finally {
      this.isSaving = false;
      this.forceUpdate();
    }
  }

  /** It keeps its condition after a conflict, so no number of clicks overwrites a value. @param {Address} address */
  save(address) {
    return this.store(address, this.seen, merged(this.values));
  }

  /** Replaces the state that a conflict has shown. @param {Address} address @param {Stored} conflict */
  async overwrite(address, conflict) {
    const values = valuesIn(conflict);
    if (values.some((each) => redisKind(each.content_type))) throw new Failure(OF_REDIS);
    if (values.length) return this.store(address, conflict.context ?? '', merged(values));
    // The earlier lifetime has ended with the key.
    return this.store(address, '', { ...merged(this.values), expires_in: undefined });
  }

  /** @param {Address} address @param {string} context @param {object} attributes */
  async store(address, context, attributes) {
    const type = this.contentType.trim();
    if (redisKind(type)) throw new Failure(OF_REDIS);
    if (JSON_TYPE.test(type)) requireJson(this.text, 'Correct it, or change the content type.');
    const value = encoded(this.layout.stored(this.text), type);
    if (await write(address, context, { ...attributes, ...value })) return true;
    this.conflict = await readOne(address);
    return false;
  }

  /** The attributes of a field. @param {'key' | 'contentType' | 'text'} name */
  bound(name) {
    const onInput = (/** @type {InputEvent} */ { target }) => {
      this[name] = /** @type {HTMLInputElement} */ (target).value;
      // A conflict concerns the key that had it.
      if (name === 'key') this.conflict = undefined;
      const { key, contentType, text } = this.initial;
      if (key === this.key && contentType === this.contentType && text === this.text)
        drafts.delete(this);
      else drafts.add(this);
      this.forceUpdate();
    };
    return {
      value: this[name],
      onInput,
      readOnly: this.isSaving,
      spellcheck: false,
      autocapitalize: 'off',
      autocomplete: 'off',
    };
  }

  inputs() {
    const { conflict, values } = this;
    const isNewer = values.length > 0 && !this.props.tags?.includes(values[0].vtag);
    /** @param {Stored} stored */
    const overwrite = (stored) => this.saving((address) => this.overwrite(address, stored));
    return html`
      ${isNewer && html`<p role="status">Another client has changed this key. You edit its new value.</p>`}
      <label>Content type<input name="Content type" ...${this.bound('contentType')} /></label>
      <div class="texts">
        <${Code} isJson=${JSON_TYPE.test(this.contentType)} ...${this.bound('text')} />
        ${conflict && html`<${Conflict} key=${conflict.context} stored=${conflict} may=${this.props.may} run=${() => overwrite(conflict)} />`}
      </div>
      ${this.layout.isIndented && html`<small>The value is stored without white space between its parts, and stays so.</small>`}
      ${this.props.tag && !conflict && html`<${Merge} values=${values} />`}`;
  }

  render() {
    const { address, may, context } = this.props;
    const title = context ? 'Edit' : address.key ? 'Create' : 'New key';
    if (!this.isOpen)
      return html`<${Action} title=${title} may=${may} needs="put" run=${this.begin} takesFocus=${this.isCancelled} />`;
    const save = () => this.saving((target) => this.save(target));
    return html`
      <section class="editor" aria-label=${title} ref=${this.section}>
        ${!address.key && html`<label>Key<input name="Name" ...${this.bound('key')} /></label>`}
        ${this.inputs()}
        <div class="actions">
          <${Action} title="Save" may=${may} needs="put" run=${save} />
          <button type="button" name="Cancel" disabled=${this.isSaving} onClick=${this.cancel}>Cancel</button>
        </div>
      </section>`;
  }
}

/** @param {StoredSibling} sibling */
function readable(sibling) {
  const kind = redisKind(sibling.content_type);
  if (sibling.deleted) return '(deleted)';
  if (kind) return `(a Redis ${kind})`;
  if (sibling.value_encoding === 'json') return indented(sibling.text);
  return textIn(sibling) ?? '(bytes that are no text)';
}

/** @param {{ stored: Stored, may: import('./action.js').May, run: () => Promise<unknown> }} props */
function Conflict({ stored, may, run }) {
  const values = valuesIn(stored);
  if (!values.length)
    return html`
      <div class="conflict failure fault" role="alert">
        <p>Your text is not saved, because the key is now deleted or has expired.</p>
        <${Action} title="Create it again" may=${may} needs="put" run=${run} question="Store your text, with the expiry of the bucket?" />
      </div>`;
  return html`
    <div class="conflict failure fault" role="alert">
      <p>Your text is not saved, because the key now has this value:</p>
      ${stored.siblings.map((sibling) => html`<pre tabindex="0">${readable(sibling)}</pre>`)}
      ${values.length > 1 && html`<${Merge} values=${values} />`}
      <${Action} title="Replace it with my text" may=${may} needs="put" run=${run} question="Discard the value above?" />
    </div>`;
}
