package io.gramme.documents;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/** {@code GET /admin/ring/changes}: the staged changes. */
public record StagedList(List<Change> changes) {

  /**
   * A staged change.
   *
   * @param node the node that it concerns
   * @param kind the name of the change in the request that stages it; empty from 0.3.0 and earlier
   *     versions
   * @param text the change in words
   * @param author the node that has staged it
   * @param timeMillis when it was staged, in milliseconds since 1970
   */
  public record Change(
      String node,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String kind,
      String text,
      String author,
      long timeMillis) {}
}
