package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.FailoverSession;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.ObjectPath;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.session.RawPage;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.ProgressMeter;
import java.util.List;
import java.util.Optional;

/**
 * One pass over the results of a query, as values or as a count. The methods throw a {@link
 * StoppedException} if a page fails.
 */
public final class QueryResults {

  private static final int VALUES_PER_PAGE = 1_000;
  private static final int COUNTED_PER_PAGE = 10_000;

  private final FailoverSession ring;
  private final String path;
  private final String failure;
  private Optional<String> continuation = Optional.of("");

  /**
   * @param path with or without parameters
   * @param failure the beginning of the sentence for a failed page
   */
  public QueryResults(FailoverSession ring, String path, String failure) {
    this.ring = ring;
    this.path = path + (path.contains("?") ? "&" : "?");
    this.failure = failure;
  }

  public boolean hasNext() {
    return continuation.isPresent();
  }

  /** Returns at most this number of results, whose keys and terms are percent-encoded. */
  public List<ObjectNode> nextValues(long limit) {
    RawPage page =
        RawPage.parse(next("values", Math.min(limit, VALUES_PER_PAGE)).text(), "results")
            .orElseThrow(this::malformed);
    advance(page.rest());
    return page.items();
  }

  /** Counts the results up to a limit, and shows the progress. */
  long count(long limit, ProgressMeter meter) {
    long count = 0;
    try {
      while (hasNext() && count < limit) {
        meter.count("counting", count, "keys");
        JsonNode page =
            NodeResponse.of(next("count", Math.min(limit - count, COUNTED_PER_PAGE))).tree();
        if (!page.has("count")) throw malformed();
        count += page.path("count").asLong();
        advance(page);
      }
      return count;
    } finally {
      meter.end();
    }
  }

  private ObjectResponse next(String form, long size) {
    String from =
        continuation
            .filter(it -> !it.isEmpty())
            .map(it -> "&continuation=" + ObjectPath.encoded(it, false))
            .orElse("");
    ObjectResponse response =
        ring.send(
            ObjectRequest.of(
                "GET",
                path
                    + form
                    + "=true&encoded=true&max_results="
                    + size
                    + "&timeout="
                    + FailoverSession.TIMEOUT.toMillis()
                    + from));
    if (!response.isDone()) throw StoppedException.of(failure, response.refusal());
    return response;
  }

  private void advance(JsonNode page) {
    continuation = Optional.of(page.path("continuation").asText("")).filter(it -> !it.isEmpty());
  }

  private StoppedException malformed() {
    return new StoppedException(Exit.REFUSED, failure + ": the response is no page of results.");
  }
}
