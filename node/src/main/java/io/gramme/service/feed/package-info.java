/**
 * The change feeds of buckets, from the change logs of all members. {@link
 * io.gramme.service.feed.FeedRound} creates the page that follows a {@link
 * io.gramme.service.feed.Cursor}.
 *
 * <p>Rule: a position passes an entry only if the page has its key, read after the entry.
 */
package io.gramme.service.feed;
