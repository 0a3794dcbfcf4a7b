package io.gramme.documents;

import java.util.List;

/** {@code GET /admin/ring/changes}: the staged changes. */
public record StagedList(List<Change> changes) {

  /**
   * A staged change.
   *
   * @param node the node that it concerns
   * @param kind the name of the change in the request that stages it
   * @param text the change in words
   * @param author the node that has staged it
   * @param timeMillis when it was staged, in milliseconds since 1970
   */
  public record Change(String node, String kind, String text, String author, long timeMillis) {}
}
