package io.gramme.core.ring.plan;

import io.gramme.core.model.NodeId;

/**
 * A partition that gets a new replica.
 *
 * @param partition its number
 * @param from the replica that {@code to} replaces; the owner if the ring grows towards N members.
 *     If this node is lost, another replica sends the data
 * @param to the new replica
 * @param bytes the largest size of the partition that a replica reported
 */
public record Move(int partition, NodeId from, NodeId to, long bytes) {}
