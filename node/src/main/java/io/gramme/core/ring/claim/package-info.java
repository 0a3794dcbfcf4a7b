/**
 * The assignment of partitions to members.
 *
 * <p>Main type: {@link io.gramme.core.ring.claim.Claim}. Rule: the same members and the same
 * previous layout result in the same assignment on every node.
 */
package io.gramme.core.ring.claim;
