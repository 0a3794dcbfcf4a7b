/** The buckets of a type. A count reads all keys of a bucket, so it waits for a click. */
import { link } from './address.js';
import { html } from './html.js';
import { countKeys } from './indexes.js';
import { label } from './names.js';
import { Failed, Names } from './parts.js';
import { attempt, Failure } from './requests.js';
import { Component } from './vendor/preact.mjs';

/** @extends {Component<Parameters<typeof Names>[0]>} */
export class Buckets extends Component {
  /** In the order of the names. @type {(string | Failure)[] | undefined} */
  counts;
  isCounting = false;

  /** One bucket at a time, so that the clients of the ring do not wait. */
  count = async () => {
    if (this.isCounting) return;
    this.isCounting = true;
    this.counts = [];
    for (const name of this.props.names) {
      if (!this.isCounting) return;
      this.forceUpdate();
      this.counts.push(await attempt(countKeys(this.props.addressOf(name))));
    }
    this.isCounting = false;
    this.forceUpdate();
  };

  componentWillUnmount() {
    this.isCounting = false;
  }

  /** @param {string} name @param {string | Failure} [keys] */
  row(name, keys = 'counting…') {
    return html`
      <dt><a href=${link(this.props.addressOf(name))}>${label(name)}</a></dt>
      <dd>${keys instanceof Failure ? html`<${Failed} failure=${keys} />` : keys}</dd>`;
  }

  render() {
    const { counts, props } = this;
    if (!props.names.length) return null;
    return html`
      <div class="action"><button type="button" name="Count the keys" onClick=${this.count}>Count the keys</button></div>
      ${
        counts
          ? html`<dl class="facts">${props.names.map((name, i) => this.row(name, counts[i]))}</dl>`
          : html`<${Names} ...${props} />`
      }`;
  }
}
