/** The table of members, with a search. The ring uses the same colors. */
import { html } from './html.js';
import { bytes, duration, latency, short } from './words.js';

const COLORS = 6; // further members share colors; a click on a name shows only its partitions
const MAX_ROWS = 100;

/**
 * The class that gives a member its color.
 *
 * @param {Member[]} members
 * @returns {(id: string) => string}
 */
export function colorOf(members) {
  const numbers = new Map(members.map((member, i) => [member.id, i % COLORS]));
  return (id) => `member-${numbers.get(id) ?? 0}`;
}

/**
 * The address of this page on another member. It is empty behind a tunnel or a proxy, where the
 * addresses of the members can lead to another ring.
 *
 * @param {Member} member
 * @param {Member[]} members
 */
export function pageOf(member, members) {
  const isDirect = members.some((each) => hostOf(each) === location.host);
  return isDirect ? `${location.protocol}//${hostOf(member)}/ui` : '';
}

/** @param {Member} member */
function hostOf({ http, operator_port: port }) {
  return port ? http.replace(/\d+$/, String(port)) : http;
}

/**
 * @param {{ members: Member[], now: number, chosen: string, search: string,
 *           update: (change: { chosen?: string, search?: string }) => void }} props
 */
export function Members({ members, now, chosen, search, update }) {
  const color = colorOf(members);
  const found = members.filter((member) => matches(member, search));
  return html`
    <table class="members">
      <thead>
        <tr>
          <th scope="col">
            <input type="search" value=${search} placeholder="Find a member" aria-label="Find a member by name, address, zone or state"
                   spellcheck="false" onInput=${(
                     /** @type {{ currentTarget: HTMLInputElement }} */ event,
                   ) => update({ search: event.currentTarget.value })} />
          </th>
          <th scope="col">State</th>
          <th scope="col" class="number">Partitions owned</th>
          <th scope="col" class="number">Disk</th>
          <th scope="col" class="number">CPU</th>
          <th scope="col" class="number">Heap</th>
          <th scope="col" class="number">Read p99</th>
          <th scope="col" class="number">Write p99</th>
          <th scope="col" class="number">Hints waiting</th>
          <th scope="col" class="number">Backup</th>
          <th scope="col" class="number">Version</th>
        </tr>
      </thead>
      <tbody>
        ${found.slice(0, MAX_ROWS).map(
          (member) => html`
          <${Row} key=${member.id} member=${member} page=${pageOf(member, members)} now=${now} color=${color(member.id)} isChosen=${chosen === member.id}
                  choose=${() => update({ chosen: chosen === member.id ? '' : member.id })} />`,
        )}
      </tbody>
    </table>
    ${!found.length && html`<p class="note">No member contains “${search}”.</p>`}
    ${found.length > MAX_ROWS && html`<p class="note">${MAX_ROWS} of ${found.length} members are shown. Find the others by name.</p>`}`;
}

/** Says that members store more partitions than they own. @param {{ overview: Overview }} props */
export function Ownership({ overview: { ring, members, transfers } }) {
  if (!ring || ring.replicas < 2 || members.length < 2) return null;
  const hasAllEverywhere =
    members.length <= ring.replicas &&
    members.every((member) => member.partitions > 0) &&
    !transfers.moves.length;
  const stored = hasAllEverywhere
    ? `Each member stores all ${ring.partitions} partitions.`
    : 'Members also store replicas of the partitions that others own.';
  return html`<p class="ownership"><small>The owner of a partition is its first replica. ${stored}</small></p>`;
}

/** @param {Member} member @param {string} search */
function matches({ id, http, zone, state }, search) {
  const text = `${id} ${http} ${zone} ${state}`.toLowerCase();
  return search
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(word));
}

/** @param {{ member: Member, page: string, now: number, color: string, isChosen: boolean, choose: () => void }} props */
function Row({ member, page, now, color, isChosen, choose }) {
  /** @template T @param {T | undefined} value @param {(value: T) => string} show */
  const known = (value, show) => (value === undefined ? '–' : show(value));
  const isDown = member.state === 'unreachable';
  return html`
    <tr class=${isChosen ? 'chosen' : ''}>
      <th scope="row">
        <button type="button" aria-pressed=${isChosen} onClick=${choose} title="Show only the partitions of this member">
          <svg class=${`swatch ${color} ${isDown ? 'down' : ''}`} viewBox="0 0 12 12" aria-hidden="true">
            <rect x="1" y="1" width="10" height="10" rx="2"/>
          </svg>
          ${member.id}
        </button>
        <small>${isDown || !page ? member.http : html`<a href=${page}>${member.http}</a>`}${member.zone && `, ${member.zone}`}</small>
        ${member.pb_port !== undefined && html`<small class="port">${protobufPort(member)}</small>`}
        ${member.redis_port !== undefined && html`<small class="port">Redis ${member.redis_port}</small>`}
      </th>
      <td class=${`state ${member.state.replace(' ', '-')}`}>${member.state}</td>
      <td data-label="Partitions owned" class="number">
        ${member.partitions} <small>ideal ${short(member.partitions_ideal)}</small>
      </td>
      <td data-label="Disk" class="number">
        ${known(member.disk_used_bytes, bytes)}
        ${member.disk_free_bytes !== undefined && html`<small>${bytes(member.disk_free_bytes)} free</small>`}
      </td>
      <td data-label="CPU" class="number">
        ${known(member.cpu_percent, (percent) => `${Math.round(percent)}%`)}
        ${member.cores !== undefined && html`<small>of ${100 * member.cores}%</small>`}
      </td>
      <td data-label="Heap" class="number">
        ${known(member.heap_used_bytes, bytes)}
        ${member.heap_max_bytes !== undefined && html`<small>of ${bytes(member.heap_max_bytes)}</small>`}
      </td>
      <td data-label="Read p99" class="number">${known(member.read_p99_micros, latency)}</td>
      <td data-label="Write p99" class="number">${known(member.write_p99_micros, latency)}</td>
      <td data-label="Hints waiting" class="number">${member.hints_waiting.toLocaleString('en')}</td>
      <td data-label="Backup" class="number">${backupAge(member, now)}</td>
      <td data-label="Version" class="number">
        <span>${known(member.version, String)}${member.commit && html` <small class="commit">(${member.commit})</small>`}</span>
      </td>
    </tr>`;
}

/**
 * The port of a member for Protocol Buffers, with its connections.
 *
 * @param {Member} member
 */
function protobufPort({ pb_port: port, pb_connections: connections = 0 }) {
  if (!port) return 'protobuf off';
  const count = connections.toLocaleString('en');
  return `protobuf ${port}, ${count} connection${connections === 1 ? '' : 's'}`;
}

/**
 * The age of the last complete backup of a member.
 *
 * @param {Member} member
 * @param {number} now
 */
function backupAge({ has_backup_folder: hasFolder, last_backup_millis: last }, now) {
  if (last !== undefined) return `${duration(Math.max(0, now - last) / 1000)} ago`;
  if (hasFolder === undefined) return '–';
  return hasFolder ? 'never' : 'not set up';
}
