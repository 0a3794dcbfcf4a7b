/**
 * Scans of this node's partitions: scrubbing checks all stored records, and expiry replaces expired
 * values by tombstones.
 *
 * <p>Main types: {@link io.gramme.scanning.PartitionScanner} (the actor), {@link
 * io.gramme.scanning.ScrubPlan} and {@link io.gramme.scanning.ExpiryPlan} (its decisions). Rule of
 * the package: a scan asks only the vnodes of this node, one partition at a time.
 */
package io.gramme.scanning;
