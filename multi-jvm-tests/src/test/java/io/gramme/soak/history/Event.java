package io.gramme.soak.history;

/**
 * The state of a key in a page of a change feed.
 *
 * @param content {@link Content#NONE} for a deleted key
 * @param hasLease whether the value expires
 */
public record Event(String key, Content content, boolean hasLease) {}
