package io.gramme.documents.overview;

/**
 * A key at which the background work of a member fails again and again.
 *
 * @param path the bucket and the key, each percent-encoded, with a slash between them
 * @param work {@code repair}, {@code hints} or {@code cleanup}
 * @param node the member that does not return or store the record
 * @param isDamaged whether that member cannot read its record
 * @param sinceMillis the time of the first failure, in milliseconds since 1970
 */
public record FailingKey(
    String type, String path, String work, String node, boolean isDamaged, long sinceMillis) {}
