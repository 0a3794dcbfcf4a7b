package io.gramme.cli.feed;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.RawPage;
import io.gramme.cli.session.StoppedException;
import java.util.List;

/**
 * A page of changes.
 *
 * @param changes with a percent-encoded {@code key}
 */
record FeedPage(List<ObjectNode> changes, String cursor, boolean isComplete) {

  /**
   * Parses the response of a node.
   *
   * @throws StoppedException if it is no page
   */
  static FeedPage parse(String text) {
    return RawPage.parse(text, "changes")
        .map(page ->
            new FeedPage(
                page.items(),
                page.rest().path("cursor").asText(""),
                page.rest().path("complete").asBoolean()))
        .filter(page -> !page.cursor().isEmpty())
        .orElseThrow(() ->
            new StoppedException(Exit.REFUSED, "The response of the node is no page of changes."));
  }
}
