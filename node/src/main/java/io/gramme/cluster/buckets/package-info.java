/**
 * Bucket types and bucket properties, which nodes synchronize.
 *
 * <p>Main types: {@link io.gramme.cluster.buckets.BucketKeeper}, {@link
 * io.gramme.cluster.buckets.BucketProperties}. Rule: a property that the store does not use is
 * stored unchanged.
 */
package io.gramme.cluster.buckets;
