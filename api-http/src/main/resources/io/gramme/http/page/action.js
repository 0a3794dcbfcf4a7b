/** Buttons that change something, and what the user may change in a bucket. */
import { html } from './html.js';
import { Failed } from './parts.js';
import { attempt, bucketPath, denial, Failure, read } from './requests.js';
import { Component } from './vendor/preact.mjs';

/** @typedef {import('./requests.js').Permission} Permission */
/** @typedef {(permission: Permission) => boolean} May */

/** Without a response, each request finds out for itself. @param {import('./address.js').Address} address @returns {Promise<May>} */
export async function readPermissions(address) {
  const body = await attempt(read(`${bucketPath(address)}/permissions`, 'get'));
  return (permission) =>
    body instanceof Failure || JSON.parse(body).permissions.includes(permission);
}

/**
 * @typedef {object} Props
 * @property {string} title
 * @property {() => Promise<unknown>} run - throws a `Failure`
 * @property {May} may
 * @property {Permission} needs
 * @property {string} [question] - the user confirms it first
 */

/** A button that shows its failure, or the permission that the user lacks. @extends {Component<Props>} */
export class Action extends Component {
  isAsking = false;
  isRunning = false;
  /** @type {unknown} */
  result;

  toggle = () => {
    this.isAsking = !this.isAsking;
    this.forceUpdate();
  };

  run = async () => {
    if (this.isRunning) return;
    this.isRunning = true;
    this.result = await attempt(this.props.run()).finally(() => {
      this.isRunning = this.isAsking = false;
    });
    this.forceUpdate();
  };

  render() {
    const { title, may, needs, question } = this.props;
    return html`
      <div class="action">
        <button type="button" name=${title} disabled=${!may(needs)} onClick=${question ? this.toggle : this.run}>
          ${this.isAsking ? 'Cancel' : title}
        </button>
        ${this.isAsking && html`<p role="alert">${question}</p><button type="button" name="Yes" onClick=${this.run}>Yes</button>`}
        ${!may(needs) && html`<small>${denial(needs)}</small>`}
        ${this.result instanceof Failure && html`<${Failed} failure=${this.result} />`}
      </div>`;
  }
}
