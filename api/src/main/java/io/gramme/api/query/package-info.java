/**
 * The rules for index queries that both ports apply.
 *
 * <p>Main types: {@link io.gramme.api.query.QueryFields}, {@link io.gramme.api.query.ClientQuery},
 * {@link io.gramme.api.query.QueryPages}. Rule: a port only reads fields and writes results.
 */
package io.gramme.api.query;
