/**
 * Scans of this node's partitions: scrubbing checks all stored records, expiry replaces expired
 * values by tombstones, and a build completes the secondary indexes.
 *
 * <p>Main types: {@link io.gramme.scanning.PartitionScanner} (the actor), {@link
 * io.gramme.scanning.ScrubPlan}, {@link io.gramme.scanning.ExpiryPlan} and {@link
 * io.gramme.scanning.IndexBuildPlan} (its decisions). Rule of the package: a scan asks only the
 * vnodes of this node, one partition at a time.
 */
package io.gramme.scanning;
