package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.core.model.Deadline;
import io.gramme.documents.Documents;
import io.gramme.documents.overview.Problem;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/** Waits for the build of one declared index. Used once. */
final class BuildWait {

  private static final Duration POLL = Duration.ofMillis(250);

  /**
   * The polls after which a slow build needs an explanation, and silent members count as absent.
   */
  private static final int QUIET_POLLS = 20;

  private final BucketIndexes indexes;
  private final String name;
  private final String field;
  private final Console console;
  private final Set<String> shownKinds = new HashSet<>();
  private boolean mayObserve = true;

  BuildWait(BucketIndexes indexes, String name, String field) {
    this.indexes = indexes;
    this.name = name;
    this.field = field;
    this.console = indexes.session().console();
  }

  /**
   * Returns the sentence for the built index.
   *
   * @throws StoppedException if the index is not known to be built at the deadline
   */
  String run(Deadline deadline) throws NodeUnreachableException {
    ProgressMeter meter = console.meter();
    try {
      for (int polls = 1; ; polls++) {
        JsonNode index = state();
        if (index.path("built").asBoolean()) return built(index);
        JsonNode building = index.path("building");
        boolean isOver = deadline.hasPassed() || Thread.currentThread().isInterrupted();
        if (building.isEmpty() && (isOver || polls % QUIET_POLLS == 0)) throw uncertain(index);
        if (isOver || polls % QUIET_POLLS == 0) showProblemsOf(building);
        if (isOver) throw unfinished(index);
        if (!building.isEmpty())
          meter.count(
              "building " + name, building.size(), "left: " + BucketIndexes.names(building));
        console.pause(POLL);
      }
    } finally {
      meter.end();
    }
  }

  private JsonNode state() throws NodeUnreachableException {
    for (JsonNode index : indexes.list().path("indexes"))
      if (index.path("name").asText().equals(name) && index.path("field").asText().equals(field))
        return index;
    throw new StoppedException(
        Exit.REFUSED,
        "Another client has changed the indexes of "
            + indexes.bucket()
            + " meanwhile. Repeat the command.");
  }

  /**
   * A full disk, for example, stops a build. A user who may not observe asks once, because the node
   * logs each refusal.
   */
  private void showProblemsOf(JsonNode members) throws NodeUnreachableException {
    if (!mayObserve) return;
    NodeResponse overview = indexes.session().get("/admin/overview");
    mayObserve = overview.isDone();
    if (!mayObserve) return;
    for (Problem problem : Documents.readList(overview.tree().path("problems"), Problem.class)) {
      boolean isOfMember =
          members.valueStream().map(JsonNode::asText).anyMatch(problem.members()::contains);
      if (!isOfMember
          || problem.severity() == Problem.Severity.INFO
          || !shownKinds.add(problem.kind())) continue;
      console.endProgress();
      console.errorLine("Warning: " + problem.text() + " " + problem.advice());
    }
  }

  private String built(JsonNode index) {
    String others = BucketIndexes.names(index.path("unreachable"));
    return "The index %s on '%s' is built.".formatted(name, field)
        + (others.isEmpty()
            ? ""
            : " These members are unreachable, and build it when they return: "
                + others
                + ". Queries that need them fail until then.");
  }

  private StoppedException uncertain(JsonNode index) {
    return new StoppedException(
        Exit.REFUSED,
        ("The index %s is declared at this node, but these members are unreachable: %s."
                + " They can answer a query among themselves, and it would find nothing."
                + " Repeat the command when they have returned.")
            .formatted(name, BucketIndexes.names(index.path("unreachable"))));
  }

  private StoppedException unfinished(JsonNode index) {
    return new StoppedException(
        Exit.REFUSED,
        "The index %s is not built yet at %s. The build continues, and index list shows it."
            .formatted(name, BucketIndexes.names(index.path("building"))));
  }
}
