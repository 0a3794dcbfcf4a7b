package io.gramme.core.ring.plan;

import io.gramme.core.model.NodeId;

/**
 * The partitions and traffic of a node before and after a change.
 *
 * @param node a member before or after the change
 * @param ownedBefore the number of partitions; 0 if the node was not a member
 * @param idealBefore the quota as a fraction; 0 if the node was not a member
 * @param ownedAfter the number of partitions; 0 if the node is no longer a member
 * @param idealAfter the quota as a fraction; 0 if the node is no longer a member
 * @param bytesIn the bytes that the node receives
 * @param bytesOut the bytes that the node sends
 */
public record Balance(
    NodeId node,
    int ownedBefore,
    double idealBefore,
    int ownedAfter,
    double idealAfter,
    long bytesIn,
    long bytesOut) {}
