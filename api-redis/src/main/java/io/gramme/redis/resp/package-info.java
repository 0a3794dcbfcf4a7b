/**
 * The protocol of Redis, RESP, in the versions 2 and 3.
 *
 * <p>Main types: {@link io.gramme.redis.resp.Command}, {@link io.gramme.redis.resp.Reply}. Rule: a
 * reply has the types of RESP3, and only its encoding depends on the version.
 */
package io.gramme.redis.resp;
