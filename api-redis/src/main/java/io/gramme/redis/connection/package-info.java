/**
 * The connections of the Redis port.
 *
 * <p>Main types: {@link io.gramme.redis.connection.RedisConversation} for the socket, and its
 * {@code Pipeline} for the commands. Rule: commands begin in their order, and replies keep it.
 */
package io.gramme.redis.connection;
