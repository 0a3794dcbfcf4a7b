/**
 * Runs commands on the keys of the ring.
 *
 * <p>Main types: {@link io.gramme.redis.keys.KeyQueues}, {@link io.gramme.redis.keys.Block}, {@link
 * io.gramme.redis.keys.Database}. Rule: {@code TRYAGAIN} means that nothing has changed, and a
 * change with an unknown outcome is never sent again.
 */
package io.gramme.redis.keys;
