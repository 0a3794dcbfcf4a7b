/**
 * Index queries, as one document or as a stream of parts.
 *
 * <p>Main types: {@link io.gramme.http.query.QueryResource}. Rule: {@link io.gramme.api.query}
 * decides what a query means; this package reads parameters and writes JSON.
 */
package io.gramme.http.query;
