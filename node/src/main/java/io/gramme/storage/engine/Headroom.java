package io.gramme.storage.engine;

/**
 * The free disk space that an engine needs to turn its recent writes into compacted tables.
 *
 * @param minBytes the space without which no write and no compaction is safe
 * @param maxBytes the space that suffices even if none of the recent writes is obsolete
 */
public record Headroom(long minBytes, long maxBytes) {

  public static final Headroom NONE = new Headroom(0, 0);
}
