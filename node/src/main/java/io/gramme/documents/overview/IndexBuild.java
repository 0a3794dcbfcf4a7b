package io.gramme.documents.overview;

/**
 * The progress of a member that builds its secondary indexes.
 *
 * @param partitions the number of partitions in the ring
 * @param partitionsLeft the partitions for which the member answers no query yet, at least 1
 */
public record IndexBuild(int partitions, int partitionsLeft) {}
