/**
 * The ring: which nodes store which keys (Dynamo §6.2, strategy 3).
 *
 * <p>A key belongs to one of Q equal partitions ({@link io.gramme.core.model.Partitions}). A {@link
 * io.gramme.core.ring.RingVersion} assigns an owner to each partition. A {@link
 * io.gramme.core.ring.Ring} returns the replicas of a partition. While partitions move, {@link
 * io.gramme.core.ring.PreviousLayouts} and {@link io.gramme.core.ring.RingProgress} determine the
 * {@link io.gramme.core.ring.Stage} of each.
 *
 * <p>Rule: results depend on arguments only, so that nodes with equal inputs compute equal bytes.
 */
package io.gramme.core.ring;
