package io.gramme.documents.overview;

/**
 * The progress of a member that builds its secondary indexes.
 *
 * @param partitions the number of partitions in the ring
 * @param partitionsLeft the partitions for which the member answers no query yet, at least 1
 */
public record IndexBuild(int partitions, int partitionsLeft) {

  /** The reason against the stop of another member during the build of this one. */
  public static String reasonAgainstStop(String member) {
    return member + " still builds its indexes, so queries cannot use it.";
  }
}
