package io.gramme.documents;

/** Whether the ring stores a key in a type or bucket: {@code GET /admin/restore/keys}. */
public record KeyPresence(boolean hasKeys) {

  /** Why the ring cannot tell, and what the operator does next. */
  public static final String UNKNOWN =
      "some partitions cannot be read from a quorum of verified replicas; run the command status,"
          + " start the members that are down, and try again";
}
