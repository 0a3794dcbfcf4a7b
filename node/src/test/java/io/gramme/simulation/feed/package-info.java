/**
 * A bucket with a change feed, its writers, and a consumer whose mirror must equal the bucket.
 *
 * <p>Main types: {@link io.gramme.simulation.feed.FeedClients} (the kind of key), {@link
 * io.gramme.simulation.feed.FeedHistories} (histories with only this kind), {@link
 * io.gramme.simulation.feed.FeedConsumer} (each 410 needs a fault that justifies it).
 */
package io.gramme.simulation.feed;
