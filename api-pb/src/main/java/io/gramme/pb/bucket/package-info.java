/**
 * Buckets and bucket types: properties, lists, and the nodes that store a key.
 *
 * <p>Main types: {@link io.gramme.pb.bucket.PropertyRequests}, {@link
 * io.gramme.pb.bucket.ListRequests}. Rule: only a list with all names ends with {@code done}.
 */
package io.gramme.pb.bucket;
