/**
 * Reads many records with one request, for batches, import, export and {@code empty}. {@link
 * io.gramme.service.bulk.BulkReads} plans a batch of keys or a range, and a {@code BulkRound} asks
 * a quorum for each part. The package merges no versions: it leaves each key whose replicas differ
 * to an ordinary read, which also repairs them.
 */
package io.gramme.service.bulk;
