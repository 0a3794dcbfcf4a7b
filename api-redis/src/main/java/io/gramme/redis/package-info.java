/**
 * The port for Redis clients. It serves the consistent bucket type {@code redis}.
 *
 * <p>Main types: {@link io.gramme.redis.RedisPort}, {@link io.gramme.redis.RedisServer}. Rule: all
 * commands for one key are linearizable, and nothing is atomic across keys.
 */
package io.gramme.redis;
