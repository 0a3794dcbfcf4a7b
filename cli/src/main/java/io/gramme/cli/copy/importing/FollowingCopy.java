package io.gramme.cli.copy.importing;

import io.gramme.cli.copy.records.RecordSender;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.cli.session.StoppedException;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.ImportWriter;
import io.gramme.service.backup.RecordPage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One run of a command that chooses its keys itself, and copies them again and again. The command
 * passes each key at most once. Thread-safe.
 *
 * @param limits any page of the ring, for the sizes that it accepts
 */
public record FollowingCopy(
    RingRecords records, RecordSender sender, RecordPage limits, ImportWriter writer) {

  /**
   * Copies some keys of one bucket, and returns one outcome for each.
   *
   * @param properties those of the bucket in the ring
   * @param existing {@link ExistingKeys#FOLLOW} or {@link ExistingKeys#REWRITE}
   * @throws StoppedException if a request fails
   */
  public List<Outcome> copy(
      List<Item.Entry> entries, BucketProperties properties, ExistingKeys existing) {
    List<Outcome> outcomes = new ArrayList<>();
    while (outcomes.size() < entries.size()) {
      int from = outcomes.size();
      Mode.BucketWork work = work(entries.get(from), properties, existing);
      Batch batch = new Batch();
      entries
          .subList(from, Math.min(entries.size(), from + records.batchSize().keys()))
          .forEach(entry -> batch.add(entry, work));
      outcomes.addAll(records.batchSize().timing(batch::run));
    }
    return outcomes;
  }

  private Mode.BucketWork work(
      Item.Entry first, BucketProperties properties, ExistingKeys existing) {
    Target target =
        new Target(
            first.key().bucket(),
            properties,
            limits.maxValueBytes(),
            limits.maxMetadataBytes(),
            Optional.empty());
    if (properties.isConsistent())
      return new ConsistentCopy(target, 0, existing, writer, records, sender);
    var situation = new KeyChange.Situation(properties.keepsSiblings(), false, existing);
    return new BucketCopy(target, situation, writer, records, sender);
  }
}
