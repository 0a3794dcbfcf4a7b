/**
 * Hash trees. Two replicas compare them to find the keys that differ, without exchanging all of
 * them (Dynamo §4.7, Merkle 1987).
 *
 * <p>Main types: {@link io.gramme.core.merkle.HashTree}, {@link io.gramme.core.merkle.TreeShape},
 * {@link io.gramme.core.merkle.EntryDigest}. Rule: a tree depends only on the stored versions, not
 * on the order or number of writes.
 */
package io.gramme.core.merkle;
