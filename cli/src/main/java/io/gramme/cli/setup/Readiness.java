package io.gramme.cli.setup;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimap;
import com.google.common.collect.Multimaps;
import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.keys.BucketIndexes;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.StoppedException;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Blob;
import io.gramme.documents.Documents;
import io.gramme.documents.overview.Problem;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The checks before and after the changes of a set-up. Each throws a {@link StoppedException} with
 * {@link Exit#UNREACHABLE} while it does not hold.
 */
record Readiness(NodeSession session) {

  /** The buckets without declarations of their own share the build of their type. */
  private static final Blob ANY_BUCKET = Blob.utf8("gramme-apply");

  /**
   * Requires a ring in which most members respond now. A node that has just been cut off does not
   * warn yet.
   */
  JsonNode requireMajority() {
    JsonNode overview = new Requests(session).read("show its ring", "/admin/overview");
    if (!overview.hasNonNull("ring"))
      throw notReady("The node at " + session.node() + " has no ring yet.");
    JsonNode members = overview.path("members");
    long responding = members.valueStream().filter(it -> it.path("answered").asBoolean()).count();
    if (2 * responding <= members.size())
      throw notReady(
          "The node at %s is cut off: only %d of %d members respond."
              .formatted(session.node(), responding, members.size()));
    return overview;
  }

  /** Requires that the consistent types and the indexes of a schema serve requests. */
  void requireServing(Schema wanted) {
    JsonNode overview = requireMajority();
    RingSchema ring = RingSchema.read(session);
    if (wanted.properties().keySet().stream()
        .anyMatch(scope -> ring.of(scope).filter(BucketProperties::isConsistent).isPresent()))
      requireVotes(overview);
    Multimap<String, Scope> withIndexes =
        Multimaps.index(
            Maps.filterValues(ring.buckets(), own -> own.containsKey(BucketProperties.INDEXES))
                .keySet(),
            Scope::type);
    wanted
        .properties()
        .forEach((scope, values) -> {
          if (values.get(BucketProperties.INDEXES) instanceof Map<?, ?> named)
            bucketsOf(scope, withIndexes).forEach(bucket -> requireBuilt(bucket, named.keySet()));
        });
  }

  /** With a warning, every key has a majority, and the other votes need an operator. */
  private static void requireVotes(JsonNode overview) {
    if (!overview.path("ring").hasNonNull("missing_votes"))
      throw notReady("The replicas begin to enrol.");
    for (Problem problem : Documents.readList(overview.path("problems"), Problem.class))
      if (problem.kind().equals("replicas_enrolling")
          && problem.severity() != Problem.Severity.WARNING)
        throw notReady(
            problem.severity() == Problem.Severity.INFO
                ? "Replicas still enrol."
                : "Replicas still enrol. " + problem.effect());
  }

  private static Stream<Scope> bucketsOf(Scope scope, Multimap<String, Scope> withIndexes) {
    if (!scope.isType()) return Stream.of(scope);
    return Stream.concat(
        Stream.of(new Scope(scope.type(), ANY_BUCKET)), withIndexes.get(scope.type()).stream());
  }

  private void requireBuilt(Scope bucket, Set<?> names) {
    String owner =
        RingProperties.nameOf(
            bucket.bucket().equals(ANY_BUCKET) ? Scope.ofType(bucket.type()) : bucket);
    JsonNode all =
        new Requests(session)
            .read(
                "list the indexes of the " + owner, RingProperties.path(bucket).declarationsPath());
    for (JsonNode index : all.path("indexes")) {
      String name = index.path("name").asText();
      if (!names.contains(name) || index.path("built").asBoolean()) continue;
      throw notReady(
          "The index %s of the %s %s."
              .formatted(
                  name,
                  owner,
                  index.path("building").isEmpty()
                      ? "needs the unreachable members "
                          + BucketIndexes.names(index.path("unreachable"))
                      : "is not built yet"));
    }
  }

  private static StoppedException notReady(String sentence) {
    return new StoppedException(Exit.UNREACHABLE, sentence);
  }
}
