package io.gramme.documents;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/** {@code GET /internal/replica}: one node's own replica of a key. */
public sealed interface Replica {

  /**
   * The node has read its replica.
   *
   * @param preference the preference list of the partition
   * @param isHeld whether the replica has a version of the key
   * @param twins the number of dots that are further copies of a request; absent without any
   * @param digest SHA-256 of the bytes of the siblings, hexadecimal
   */
  record Content(
      int partition,
      List<String> preference,
      boolean isHeld,
      boolean isDeleted,
      List<String> dots,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) int twins,
      String digest)
      implements Replica {}

  /**
   * The vnode has rejected the read, or did not respond.
   *
   * @param refused the reason
   */
  record Unread(int partition, List<String> preference, String refused) implements Replica {}

  /**
   * The node has no ring.
   *
   * @param refused the reason
   */
  record NoRing(String refused) implements Replica {}
}
