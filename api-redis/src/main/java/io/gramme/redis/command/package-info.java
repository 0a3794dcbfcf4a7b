/**
 * The commands for one key, as functions from its value and the time to a value and a reply.
 *
 * <p>Main types: {@link io.gramme.redis.command.KeyCommand}, {@link
 * io.gramme.redis.command.KeyCommands}. Rule: every function is pure, and one that fails changes
 * nothing.
 */
package io.gramme.redis.command;
