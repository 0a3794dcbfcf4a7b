package io.gramme.cli.copy.mirror;

import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.setup.RingSchema;
import io.gramme.cli.setup.SchemaChange;
import io.gramme.cli.setup.SchemaComparison;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.PrintableText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Gives the target the selected types and properties of the source.
 *
 * @param conflicts why a type or bucket differs afterwards, or is not copied
 * @param target the types and buckets of the target afterwards
 */
record SchemaCopy(Survey source, RingSchema target, Map<Scope, String> conflicts) {

  /** A second comparison finds the indexes that buckets have inherited from a changed type. */
  private static final int COMPARISONS = 2;

  /**
   * Sends the changes.
   *
   * @param kept the types and buckets that stay as they are
   * @throws StoppedException if the target is unavailable
   */
  static SchemaCopy run(Survey source, RingSchema before, Set<Scope> kept, NodeSession session) {
    Map<Scope, String> conflicts = new LinkedHashMap<>();
    RingSchema target = before;
    for (int i = 0; i < COMPARISONS; i++) {
      SchemaComparison comparison = source.comparedWith(target, kept);
      conflicts.clear();
      comparison.objections().forEach(it -> conflicts.put(it.scope(), it.reason()));
      if (comparison.changes().isEmpty()) break;
      for (SchemaChange change : comparison.changes())
        rejection(change, session).ifPresent(it -> conflicts.putIfAbsent(change.scope(), it));
      target = RingSchema.read(session);
    }
    for (Bucket bucket : source.filled())
      if (!source.hasFeed(bucket))
        conflicts.put(
            Scope.of(bucket),
            "it has keys and no feed, and is not copied. Set gramme_changes=true at the source");
    return new SchemaCopy(source, target, conflicts);
  }

  private static Optional<String> rejection(SchemaChange change, NodeSession session) {
    try {
      change.carryOut(session);
      session.console().errorLine("At the target: " + PrintableText.of(change.text()) + ".");
      return Optional.empty();
    } catch (StoppedException e) {
      if (e.exit() == Exit.UNREACHABLE) throw e;
      return Optional.of(e.getMessage());
    }
  }

  /** Whether the target has the type of a bucket, with the same kind of keys. */
  boolean canStore(Bucket bucket) {
    BucketProperties wanted = source.schema().of(Scope.of(bucket)).orElseThrow();
    return target
        .of(Scope.of(bucket))
        .filter(it -> it.dataType().equals(wanted.dataType()))
        .filter(it -> it.isConsistent() == wanted.isConsistent())
        .isPresent();
  }
}
