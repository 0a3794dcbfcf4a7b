/**
 * Scans of this node's partitions: scrubbing checks all stored records, expiry replaces expired
 * values by tombstones, a build completes the secondary indexes, and a compaction returns the space
 * of deleted entries.
 *
 * <p>Main types: {@link io.gramme.repair.scanning.ScanRunner} (the worker), {@link
 * io.gramme.repair.scanning.ScrubPlan}, {@link io.gramme.repair.scanning.ExpiryPlan} and {@link
 * io.gramme.repair.scanning.IndexBuildPlan} (its decisions). Rule of the package: a scan uses only
 * the vnodes and databases of this node, one range at a time.
 */
package io.gramme.repair.scanning;
