/**
 * The change of the kind {@code redis}: the commands that one node has collected for a key.
 *
 * <p>Main types: {@link io.gramme.redis.change.Task}, {@link io.gramme.redis.change.Batch}, {@link
 * io.gramme.redis.change.RedisKind}. Rule: the bytes of a change contain all that its function
 * needs, and they never change, because nodes of different versions exchange them.
 */
package io.gramme.redis.change;
