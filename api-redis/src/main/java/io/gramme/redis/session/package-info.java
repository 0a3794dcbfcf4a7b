/**
 * What the commands of one connection mean: its database, user and block, and the table of all
 * commands.
 *
 * <p>Main types: {@link io.gramme.redis.session.Session}, {@link io.gramme.redis.session.Requests},
 * {@link io.gramme.redis.session.Call}. Rule: a request has no effect before its access check.
 */
package io.gramme.redis.session;
