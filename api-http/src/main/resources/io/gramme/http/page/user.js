/** The user of the console: the name, the grants, and the way to sign out. */
import { link } from './address.js';
import { html } from './html.js';
import { bytesOf, label, nameOf } from './names.js';
import { attempt, Failure, read } from './requests.js';

const PATH = 'ui/user';

/** Null in a ring that does not enforce grants, and without a response. @returns {Promise<User | null>} */
export async function readUser() {
  const body = await attempt(read(PATH, 'get', { signal: new AbortController().signal }));
  return body instanceof Failure ? null : (JSON.parse(body).user ?? null);
}

/**
 * A browser has no function to drop a secret. It replaces it by one that a request names, and drops that one when the
 * node rejects it. It then asks for a user, as on the first visit. `fetch` cannot name a secret in this way.
 *
 * @returns {Promise<number>} the status: 200 if a user has signed in, 401 if none has, 0 without a response
 */
export function signOut() {
  return new Promise((resolve) => {
    const request = new XMLHttpRequest();
    // No user can have this name.
    request.open('GET', PATH, true, 'signed+out', 'none');
    request.onloadend = () => resolve(request.status);
    request.send();
  });
}

/** @param {string} scope - `any`, `TYPE`, `TYPE/BUCKET` or `TYPE/PREFIX*` */
function place(scope) {
  if (scope === 'any') return 'all buckets';
  const [type, name] = scope.split('/');
  if (name === undefined) return html`<a href=${link({ type })}>${type}</a>`;
  const bucket = nameOf(bytesOf(name.replace(/\*$/, '')));
  if (name.endsWith('*')) return `buckets of ${type} that begin with “${label(bucket)}”`;
  return html`<a href=${link({ type, bucket })}>${type}/${label(bucket)}</a>`;
}

/**
 * Stands for a list that the user may not read. Null if the user has no grant in it.
 *
 * @param {string} [type] - absent for all types
 */
export async function grantsView(type) {
  const grants = ((await readUser())?.grants ?? []).filter(
    ({ on }) => !type || on.startsWith(`${type}/`),
  );
  if (!grants.length) return null;
  return html`
    <h2>Your grants</h2>
    <dl class="facts grants">
      ${grants.map(({ on, permissions }) => html`<dt>${place(on)}</dt><dd>${permissions.join(', ')}</dd>`)}
    </dl>
    <p class="note">To open another bucket or a key, enter its name under “Go to”.</p>`;
}
