/**
 * Index queries, in one frame or as a stream.
 *
 * <p>Main types: {@link io.gramme.pb.query.QueryRequests}. Rule: {@link io.gramme.api.query}
 * decides what a query means; this package reads and writes messages.
 */
package io.gramme.pb.query;
