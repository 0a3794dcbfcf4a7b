/**
 * Requests for many keys. {@link io.gramme.http.batch.BatchResource} serves batches, and {@link
 * io.gramme.http.batch.KeyWindows} runs their keys, as it does for exports and queries with values.
 *
 * <p>A batch is its requests: this package has no rule of its own for a key.
 */
package io.gramme.http.batch;
