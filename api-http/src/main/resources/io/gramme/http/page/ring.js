/** The ring: a circle of partitions in the colors of their owners. */
import { html } from './html.js';
import { colorOf } from './members.js';
import { count } from './words.js';

const INNER = 108;
const OUTER = 140;
const GAP = 0.22; // of a partition
const MAX_OUTLINED = 256; // partitions; in larger rings, outlines would cover them

/** @param {{ ring: RingShape, overview: Overview, chosen: string }} props */
export function Ring({ ring, overview, chosen }) {
  const { members, transfers } = overview;
  const down = new Set(
    members.filter((member) => member.state === 'unreachable').map((member) => member.id),
  );
  const color = colorOf(members);
  const moving = new Map(transfers.moves.map((move) => [move.partition, move.to]));
  const partitions = moving.size
    ? `${count(moving.size, 'partition')} in transfer`
    : count(ring.partitions, 'partition');
  /** @param {string} member */
  const classes = (member) => `${color(member)} ${chosen && chosen !== member ? 'dim' : ''}`;
  return html`
    <svg class=${`ring ${ring.partitions > MAX_OUTLINED ? 'large' : ''}`} viewBox="-160 -160 320 320" role="img"
         aria-label=${`The ring: ${ring.replicas_up} of ${ring.replicas} replicas of every partition are up, ${partitions}`}>
      ${ring.owners.map(
        (owner, i) => html`
        <path class=${`${classes(owner)} ${down.has(owner) ? 'down' : ''}`} d=${sector(i, ring.partitions, INNER, OUTER)}>
          <title>Partition ${i}, ${owner}</title>
        </path>`,
      )}
      ${[...moving].map(
        ([partition, to]) => html`
        <path class=${classes(to)} d=${sector(partition, ring.partitions, OUTER + 6, OUTER + 12)}>
          <title>Partition ${partition} is being transferred to ${to}</title>
        </path>`,
      )}
      <text class="figure" y="0">${ring.replicas_up} of ${ring.replicas}</text>
      <text y="24">replicas up per partition</text>
      <text class="quiet" y="44">${partitions}</text>
    </svg>`;
}

/**
 * The outline of a partition between two radii. The first partition starts at the top.
 *
 * @param {number} i @param {number} of @param {number} inner @param {number} outer
 */
function sector(i, of, inner, outer) {
  /** @param {number} radius @param {number} part */
  const at = (radius, part) => {
    const angle = ((i + part) / of) * 2 * Math.PI - Math.PI / 2;
    return `${(radius * Math.cos(angle)).toFixed(2)} ${(radius * Math.sin(angle)).toFixed(2)}`;
  };
  return (
    `M${at(outer, GAP / 2)}A${outer} ${outer} 0 0 1 ${at(outer, 1 - GAP / 2)}` +
    `L${at(inner, 1 - GAP / 2)}A${inner} ${inner} 0 0 0 ${at(inner, GAP / 2)}Z`
  );
}
