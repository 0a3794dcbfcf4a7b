/** The changes of a bucket as they happen, the latest first. */
import { Action } from './action.js';
import { link, open } from './address.js';
import { Feed, MAX_CHANGES } from './feed.js';
import { html } from './html.js';
import { argument, label } from './names.js';
import { Failed } from './parts.js';
import { setProperties } from './properties.js';
import { Component } from './vendor/preact.mjs';
import { count } from './words.js';

/** @typedef {import('./address.js').Address} Address */
/** @typedef {{ address: Address, may: import('./action.js').May, commandLine: string }} Props */

/**
 * @param {Address} address
 * @param {import('./action.js').May} may @param {string} commandLine - the name of the command on this node
 */
export function changesView(address, may, commandLine) {
  return html`<${Changes} address=${address} may=${may} commandLine=${commandLine} />`;
}

/**
 * Has a waiting request only while a user can see the result: a node serves few such requests, and a browser opens few
 * connections to it.
 *
 * @extends {Component<Props>}
 */
class Changes extends Component {
  feed = new Feed(this.props.address, () => this.forceUpdate());
  isPaused = false;

  componentDidMount() {
    document.addEventListener('visibilitychange', this.followOrStop);
    addEventListener('hashchange', this.leave);
    this.followOrStop();
  }

  componentWillUnmount() {
    this.leave();
  }

  /** The view remains on the screen until the next one has loaded. */
  leave = () => {
    document.removeEventListener('visibilitychange', this.followOrStop);
    removeEventListener('hashchange', this.leave);
    this.feed.stop();
  };

  followOrStop = () => {
    if (this.isPaused || document.hidden) this.feed.stop();
    else this.feed.follow();
    this.forceUpdate();
  };

  togglePause = () => {
    this.isPaused = !this.isPaused;
    this.followOrStop();
  };

  beginAgain = () => {
    this.isPaused = false;
    this.feed.clear();
    this.followOrStop();
  };

  status() {
    const { cursor, failure, hasEnded, isComplete } = this.feed;
    if (hasEnded) return 'Stopped.';
    if (this.isPaused) return 'Paused. The changes of the meantime appear when you continue.';
    if (failure) return 'Interrupted.';
    if (!cursor) return 'Connecting…';
    return isComplete
      ? 'Changes appear here as they happen.'
      : 'More changes may follow: this list is behind, or a member does not respond.';
  }

  render() {
    const { entries, failure, hasEnded } = this.feed;
    return html`
      <div class="following">
        <p class="note" role="status">${this.status()}</p>
        ${!hasEnded && html`<button type="button" name="Pause" onClick=${this.togglePause}>${this.isPaused ? 'Continue' : 'Pause'}</button>`}
        <button type="button" name="Begin again" onClick=${this.beginAgain}>Begin again</button>
      </div>
      ${failure && html`<${Failed} failure=${failure}><${Advice} feed=${this.feed} ...${this.props} /></${Failed}>`}
      ${entries.length > 0 && html`<${Entries} address=${this.props.address} entries=${entries} />`}`;
  }
}

/** What the user can do about the failure of a feed. @param {Props & { feed: Feed }} props */
function Advice({ feed, address, may, commandLine }) {
  const { type = '', bucket = '' } = address;
  if (!feed.hasEnded)
    return html`<p>The console tries again every few seconds${feed.cursor && ', and continues where it stopped'}.</p>`;
  if (feed.failure?.status === 403)
    return html`<p>Ask an operator for access, then choose “Begin again”.</p>`;
  if (feed.failure?.status !== 409)
    return html`<p>Choose “Begin again” to see the changes from now on.</p>`;
  const name = argument(bucket);
  const options = `--type ${argument(type)}${name.includes('%') ? ' --encoded' : ''}`;
  const turnOn = () => setProperties(address, { gramme_changes: true }).then(() => open(address));
  return html`
    <${Action} title="Turn on the feed" may=${may} needs="set_bucket" run=${turnOn}
               question="After its first feed, a ring cannot go back to a release without feeds. Turn it on?" />
    <p class="advice">
      Or use this command, then choose “Begin again”: <code>${commandLine} props ${options} ${name} gramme_changes=true</code>
    </p>`;
}

/** @param {{ address: Address, entries: import('./feed.js').Entry[] }} props */
function Entries({ address: { type, bucket }, entries }) {
  const total = entries[0].number;
  return html`
    <table class="changes">
      <caption>${total > MAX_CHANGES && `The latest ${MAX_CHANGES} of `}${count(total, 'change')}</caption>
      <thead><tr><th scope="col">Received</th><th scope="col">Key</th><th scope="col">Value</th></tr></thead>
      <tbody>
        ${entries.map(
          ({ number, receivedAt, key, excerpts }) => html`
          <tr key=${number}>
            <td>${new Date(receivedAt).toLocaleTimeString()}</td>
            <th scope="row"><a href=${link({ type, bucket, key })}>${label(key)}</a></th>
            <td>${excerpts.map(({ text, isRemark }) => (isRemark ? html`<p class="note">${text}</p>` : html`<code>${text}</code>`))}</td>
          </tr>`,
        )}
      </tbody>
    </table>`;
}
