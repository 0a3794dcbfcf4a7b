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
 * @property {boolean} [takesFocus] - when it appears
 */

/** The second click of a double click hits whatever the first one has put under the pointer. @param {MouseEvent} event */
export function isRepeated(event) {
  return event.detail > 1;
}

/** A button that shows its work, its failure, or the permission that the user lacks. @extends {Component<Props>} */
export class Action extends Component {
  isAsking = false;
  isRunning = false;
  /** @type {unknown} */
  result;
  /** @type {{ current?: HTMLElement }} */
  button = {};

  componentDidMount() {
    if (this.props.takesFocus) this.button.current?.focus();
  }

  /** @param {MouseEvent} event */
  toggle = (event) => {
    if (this.isRunning || isRepeated(event)) return;
    this.isAsking = !this.isAsking;
    this.forceUpdate();
  };

  /** @param {MouseEvent} event */
  run = async (event) => {
    if (this.isRunning || isRepeated(event)) return;
    // The question goes, because its Cancel could not stop the request.
    if (this.isAsking) this.button.current?.focus();
    Object.assign(this, { isRunning: true, isAsking: false, result: undefined });
    this.forceUpdate();
    try {
      this.result = await attempt(this.props.run());
    } finally {
      this.isRunning = false;
      this.forceUpdate();
    }
  };

  render() {
    const { title, may, needs, question } = this.props;
    return html`
      <div class="action">
        <button type="button" name=${title} ref=${this.button} disabled=${!may(needs)} aria-disabled=${this.isRunning}
                onClick=${question ? this.toggle : this.run}>
          ${this.isAsking ? 'Cancel' : title}
        </button>
        ${this.isAsking && html`<p role="alert">${question}</p><button type="button" name="Yes" onClick=${this.run}>Yes</button>`}
        ${this.isRunning && html`<small class="working" role="status">Waiting for the node… A change keeps this view open until it has a result.</small>`}
        ${!may(needs) && html`<small>${denial(needs)}</small>`}
        ${this.result instanceof Failure && html`<${Failed} failure=${this.result} />`}
      </div>`;
  }
}
