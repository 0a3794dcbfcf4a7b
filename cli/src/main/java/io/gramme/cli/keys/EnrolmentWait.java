package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The wait after the creation of a consistent type, until all replicas vote.
 *
 * @param timeout the longest wait
 */
record EnrolmentWait(NodeSession session, Duration timeout) {

  private static final Duration PAUSE = Duration.ofMillis(250);

  /** Returns the sentences that explain why not all replicas vote; none if they do. */
  List<String> obstacles() {
    long begun = System.nanoTime();
    try {
      for (boolean isFirst = true; ; isFirst = false) {
        NodeResponse overview = session.brief().get("/admin/overview");
        if (!overview.isDone()) return unknown(String.join("; ", overview.reasons()));
        JsonNode missing = overview.tree().path("ring").path("missing_votes");
        if (missing.isNumber() && missing.asInt() == 0) return List.of();
        if (System.nanoTime() - begun >= timeout.toNanos()) return enrolling(overview.tree());
        if (isFirst) session.console().errorLine("Waiting for the replicas to enrol.");
        Thread.sleep(PAUSE.toMillis());
      }
    } catch (NodeUnreachableException e) {
      return unknown(e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return unknown("the wait was interrupted");
    }
  }

  private static List<String> unknown(String reason) {
    return List.of("Its replicas may still enrol; their state is not known: " + reason);
  }

  private static List<String> enrolling(JsonNode overview) {
    List<String> sentences = new ArrayList<>();
    sentences.add("Replicas still enrol. Keys without a majority of votes are unavailable.");
    for (JsonNode problem : overview.path("problems"))
      if (problem.path("kind").asText().equals("replicas_enrolling"))
        sentences.add(
            Stream.of("text", "advice", "command")
                .map(field -> problem.path(field).asText())
                .collect(Collectors.joining(" "))
                .strip());
    return sentences;
  }
}
