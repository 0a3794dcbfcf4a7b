/**
 * Scans of this node's partitions: scrubbing checks all stored records, expiry replaces expired
 * values by tombstones, and a build completes the secondary indexes.
 *
 * <p>Main types: {@link io.gramme.repair.scanning.PartitionScanner} (the actor), {@link
 * io.gramme.repair.scanning.ScrubPlan}, {@link io.gramme.repair.scanning.ExpiryPlan} and {@link
 * io.gramme.repair.scanning.IndexBuildPlan} (its decisions). Rule of the package: a scan asks only
 * the vnodes of this node, one partition at a time.
 */
package io.gramme.repair.scanning;
