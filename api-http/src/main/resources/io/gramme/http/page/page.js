/** The page: requests the overview every few seconds and shows it, problems first, or a view of the data. */

import { Charts } from './charts.js';
import { followAddress } from './data.js';
import { html, render } from './html.js';
import { mayLeave } from './leaving.js';
import { Members, Ownership, pageOf } from './members.js';
import { cancelRequests, reasonOf } from './requests.js';
import { Ring } from './ring.js';
import { Backups, Imports, IndexBuilds, Transfers } from './transfers.js';
import { readUser, signOut } from './user.js';
import { duration } from './words.js';

const REFRESH = 2000; // milliseconds
// Each refresh costs all members CPU time, and a healthy cluster has only curves to show.
const HEALTHY_REFRESH = 4000;
const DENIED = 'permission_denied';
const TIMEOUT = 5000;

/**
 * @typedef {object} State
 * @property {Overview | null} overview - the last response
 * @property {number} loadedAt - the time of the last response
 * @property {string | null} failure - what went wrong since then; empty if the node did not respond
 * @property {string} chosen - the member whose partitions are shown; empty for all
 * @property {string} search - the text that members must contain
 * @property {import('./data.js').DataView | null} data - the view that the address selects
 * @property {boolean} isLoading - whether another view of the data follows
 * @property {User | null} user - null in a ring that does not enforce grants
 * @property {string} farewell - replaces the page once the user signs out
 */

/** @type {State} */
const state = {
  overview: null,
  loadedAt: Date.now(),
  failure: null,
  chosen: '',
  search: '',
  data: null,
  isLoading: false,
  user: null,
  farewell: '',
};

/** @param {Partial<State>} change */
function update(change) {
  Object.assign(state, change);
  render(html`<${state.farewell ? Farewell : Page} ...${state} />`, document.body);
}

/**
 * A hidden page sends no requests. All pages refresh at the same moments, because a node needs only one round for the
 * requests that it receives together. A user without the permission asks once, because the node logs each refusal.
 */
async function refresh() {
  if (state.farewell) return;
  if (!document.hidden || (!state.overview && state.failure === null)) update(await load());
  if (isDenied(state.failure)) return;
  const period = isQuiet() ? HEALTHY_REFRESH : REFRESH;
  setTimeout(refresh, period - (Date.now() % period));
}

/** @param {string | null} failure */
function isDenied(failure) {
  return failure === DENIED;
}

/** Whether there is neither a problem nor progress to follow. */
function isQuiet() {
  const { overview, failure } = state;
  return (
    failure === null &&
    overview !== null &&
    !overview.problems.length &&
    !overview.transfers.receivers.length &&
    !overview.backups.length &&
    !overview.imports.length
  );
}

/** @returns {Promise<Partial<State>>} */
async function load() {
  try {
    const response = await fetch('admin/overview', {
      cache: 'no-store',
      signal: AbortSignal.timeout(TIMEOUT),
    });
    if (reasonOf(response) === DENIED) return { failure: DENIED };
    if (!response.ok) return { failure: `${response.status}: ${await response.text()}` };
    return { overview: await response.json(), loadedAt: Date.now(), failure: null };
  } catch {
    return { failure: '' };
  }
}

async function leave() {
  if (!mayLeave()) return;
  cancelRequests();
  update({ farewell: 'Signing out…' });
  const status = await signOut();
  if (status === 200) return location.reload();
  const failure = 'The node has not confirmed it. Close the browser to sign out.';
  update({ farewell: status === 401 ? 'You are signed out.' : failure });
}

/** @param {State} state */
function Farewell({ farewell }) {
  document.title = 'Gramme';
  return html`<main><h1 role="status">${farewell}</h1><p><a href="ui">Sign in</a></p></main>`;
}

/** @param {State} state */
function Page(state) {
  const { loadedAt, failure, data, isLoading, user } = state;
  const overview = isDenied(failure) ? null : state.overview;
  const age = (Date.now() - loadedAt) / 1000;
  const isOld = failure !== null && age > TIMEOUT / 1000;
  const isData = data !== null || isLoading;
  const worst = overview?.problems.find((problem) => problem.severity !== 'info');
  const health = overview && (isOld ? 'No response' : (worst?.text ?? 'Healthy'));
  document.title = [data?.title ?? health, 'Gramme'].filter(Boolean).join(' – ');
  const content = () => {
    if (isData) return data?.content ?? html`<h1>Loading…</h1>`;
    if (overview) return html`<${Cluster} ...${state} />`;
    return failure === null ? html`<h1>Loading…</h1>` : html`<${NoData} failure=${failure} />`;
  };
  return html`
    <header>
      <b><img src="ui/icon.svg" alt="" /> Gramme</b>
      <nav class="tabs" aria-label="Parts of the console">
        <a href="#" aria-current=${isData ? undefined : 'page'}>Cluster</a>
        <a href="#/types" aria-current=${isData ? 'page' : undefined}>Data</a>
      </nav>
      ${overview && !isData && html`<span>reported by ${overview.asked}${overview.ring && `, ring epoch ${overview.ring.epoch}`}</span>`}
      ${overview && isData && !isOld && html`<span class=${worst?.severity}>${overview.headline}</span>`}
      ${user && html`<div class="user">${user.name} ${user.has_secret && html`<button type="button" name="Sign out" onClick=${leave}>Sign out</button>`}</div>`}
    </header>
    <main class=${overview && isOld ? 'old' : ''} aria-busy=${isLoading}>
      ${overview && isOld && html`<${OldData} overview=${overview} seconds=${age} failure=${failure} />`}
      ${overview && isData && html`<div class="builds"><${IndexBuilds} members=${overview.members} /></div>`}
      ${content()}
    </main>`;
}

/** @param {State & { overview: Overview }} state */
function Cluster({ overview, chosen, search }) {
  return html`
    <h1 role="status">${overview.headline}</h1>
    <${Problems} problems=${overview.problems} now=${overview.time_millis} />
    <section class="cluster" aria-label="Cluster">
      ${overview.ring && html`<${Ring} ring=${overview.ring} overview=${overview} chosen=${chosen} />`}
      <div>
        <${Members} members=${overview.members} now=${overview.time_millis} chosen=${chosen} search=${search} update=${update} />
        <${Ownership} overview=${overview} />
        <${Transfers} ...${overview.transfers} />
        <${Backups} backups=${overview.backups} />
        <${Imports} imports=${overview.imports} />
        <${IndexBuilds} members=${overview.members} />
      </div>
    </section>
    ${overview.history.reads_per_second.length > 1 && html`<${Charts} history=${overview.history} />`}`;
}

/** @param {{ problems: Problem[], now: number }} props */
function Problems({ problems, now }) {
  return html`
    <ol class="problems">
      ${problems.map(
        (problem) => html`
        <li class=${problem.severity} key=${problem.kind + problem.members}>
          <h2>
            ${problem.text}
            ${problem.since_millis && html` <small>for ${duration((now - problem.since_millis) / 1000)}</small>`}
          </h2>
          <p>${problem.effect}</p>
          <p>${problem.advice} ${problem.command && html`<code>${problem.command}</code>`}</p>
        </li>`,
      )}
    </ol>`;
}

/** @param {{ failure: string }} props */
function NoData({ failure }) {
  if (isDenied(failure))
    return html`
      <h1>You need the permission “observe” to see the cluster.</h1>
      <p><a href="#/types">Browse the data</a> that your grants allow.</p>`;
  return html`
    <h1>${failure ? 'The node rejected the request of this page.' : 'This node does not respond.'}</h1>
    ${
      failure
        ? html`<p>${failure}</p>`
        : html`<p>Clients can use the other nodes. Start this one on ${location.hostname}.</p>`
    }`;
}

/**
 * The node of this page does not respond: shows the repair, and links to the other members.
 *
 * @param {{ overview: Overview, seconds: number, failure: string }} props
 */
function OldData({ overview, seconds, failure }) {
  const others = overview.members.filter(
    (member) =>
      member.id !== overview.asked &&
      member.state !== 'unreachable' &&
      pageOf(member, overview.members),
  );
  const start = overview.members.find((member) => member.id === overview.asked)?.start_command;
  return html`
    <div class="notice" role="alert">
      <p>
        ${overview.asked} has not responded for ${duration(seconds)}. The data below is from
        ${' '}${new Date(overview.time_millis).toLocaleTimeString()}.
      </p>
      ${
        failure
          ? html`<p>The last response was ${failure}</p>`
          : html`<p>Start the node on ${location.hostname}: <code>${start}</code></p>`
      }
      ${
        others.length > 0 &&
        html`
        <p>Open this page on another member: ${others.map((member) => html` <a href=${pageOf(member, overview.members)}>${member.id}</a>`)}</p>`
      }
    </div>`;
}

readUser().then((user) => update({ user }));
const firstRefresh = refresh();
followAddress(update, () => firstRefresh.then(() => state.overview));
