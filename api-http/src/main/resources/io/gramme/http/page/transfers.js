/** Work in progress: one line for each receiving member, with its partitions, for each backup and for each build of indexes. */
import { html } from './html.js';
import { bytes, duration } from './words.js';

const MAX_MOVES = 200; // partitions in one list

/** @param {Overview['transfers']} transfers */
export function Transfers({ receivers, moves }) {
  return receivers.map((receiver) => {
    const own = moves.filter((move) => move.to === receiver.to);
    return html`
      <details class="transfer" key=${receiver.to}>
        <summary>
          <span>${received(receiver)}</span>
          <progress max=${receiver.bytes_total || 1} value=${receiver.bytes} aria-label=${`Transfers to ${receiver.to}`}></progress>
          <span>${progress(receiver)}</span>
        </summary>
        <ul>
          ${own.slice(0, MAX_MOVES).map(
            (move) => html`
            <li key=${move.partition}>
              partition ${move.partition} from ${move.from.join(', ')}: ${move.stage}, ${bytes(move.bytes)} of ${bytes(move.bytes_total)}
              ${move.last_error && html` <strong>${move.last_error}</strong>`}
            </li>`,
          )}
          ${own.length > MAX_MOVES && html`<li class="note">and ${own.length - MAX_MOVES} more</li>`}
        </ul>
      </details>`;
  });
}

/** @param {Receiver} receiver */
function received({ to, partitions, partitions_left: left }) {
  return `${to} has received ${partitions - left} of ${partitions} partitions`;
}

/** @param {{ backups: Backup[] }} props */
export function Backups({ backups }) {
  return backups.map(
    (backup) => html`
    <p class="transfer" key=${backup.member}>
      <span>${backup.member} is being backed up</span>
      <progress max=${backup.bytes_total || 1} value=${backup.bytes} aria-label=${`Backup of ${backup.member}`}></progress>
      <span>${progress(backup)}</span>
    </p>`,
  );
}

/** @param {{ imports: Import[] }} props */
export function Imports({ imports }) {
  return imports.map(
    ({ member, partitions, partitions_total: total, eta_seconds: seconds }) => html`
    <p class="transfer" key=${member}>
      <span>${member} imports a backup</span>
      <progress max=${total} value=${partitions} aria-label=${`Import through ${member}`}></progress>
      <span>${partitions} of ${total} partitions${timeLeft(seconds)}</span>
    </p>`,
  );
}

/** @param {{ members: Member[] }} props */
export function IndexBuilds({ members }) {
  return members.map(({ id, index_build: build }) => {
    if (!build) return null;
    const done = build.partitions - build.partitions_left;
    return html`
      <p class="transfer build" key=${id}>
        <span>${id} builds its indexes</span>
        <progress max=${build.partitions} value=${done} aria-label=${`Indexes of ${id}`}></progress>
        <span>${done} of ${build.partitions} partitions</span>
      </p>`;
  });
}

/** @param {Receiver | Backup} work */
function progress({ eta_seconds: seconds, bytes: done, bytes_total: total }) {
  return `${bytes(done)} of ${bytes(total)}${timeLeft(seconds)}`;
}

/** @param {number | null} seconds */
function timeLeft(seconds) {
  return seconds ? `, about ${duration(seconds)} left` : '';
}
