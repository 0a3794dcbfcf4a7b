package io.gramme.cli.copy.importing;

import io.gramme.cli.copy.importing.Outcome.Kind;
import io.gramme.cli.copy.records.Content;
import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.cli.session.NodeSession;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.causality.ImportWriter;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Bucket;
import io.gramme.service.backup.RecordPage;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Compares a source and the ring in both directions. It writes nothing. */
final class Verification implements Mode {

  /** Its versions only show how the ring would return the content of the source. */
  private static final ImportWriter ANY_WRITER = new ImportWriter(0, 1);

  private final Source source;
  private final RingRecords records;
  private final RingProperties properties;
  private final Report report;

  Verification(Source source, NodeSession session, RingRecords records, Report report) {
    this.source = source;
    this.records = records;
    this.properties = RingProperties.readingAsClient(session);
    this.report = report;
  }

  @Override
  public String name() {
    return "comparing";
  }

  @Override
  public long begin() {
    if (source instanceof LiveSource live)
      live.differentProperties().forEach(report::differentProperty);
    return 0;
  }

  @Override
  public void onProperties(Item.Properties item) {
    new SourceProperties(properties, item).differences().forEach(report::differentProperty);
  }

  @Override
  public BucketWork open(Bucket bucket) {
    if (!exists(bucket.type()))
      return keys ->
          compare(
              keys, Collections.nCopies(keys.size(), Siblings.NONE), System.currentTimeMillis());
    return keys -> {
      RecordPage page = records.read(bucket, keys.stream().map(it -> it.entry().key()).toList());
      return compare(keys, page.records(), page.nowMillis());
    };
  }

  private static List<Outcome> compare(List<Loaded> keys, List<Siblings> here, long nowMillis) {
    KeyVersions run = new KeyVersions(ANY_WRITER, nowMillis);
    return IntStream.range(0, here.size())
        .mapToObj(i -> compare(keys.get(i), Content.of(here.get(i)), run))
        .toList();
  }

  private static Outcome compare(Loaded loaded, Content here, KeyVersions run) {
    Item.Entry entry = loaded.entry();
    try {
      Content wanted = run.asRead(run.of(loaded.content(), Siblings.NONE, true));
      boolean isInSource = !wanted.equals(Content.ABSENT);
      if (ContentDifference.isEqual(wanted, here))
        return Outcome.of(entry, isInSource ? Kind.EQUAL : Kind.ABSENT, "");
      if (!isInSource) return Outcome.of(entry, Kind.EXTRA, Kind.EXTRA.words());
      if (here.equals(Content.ABSENT)) return Outcome.of(entry, Kind.MISSING, Kind.MISSING.words());
      return Outcome.of(entry, Kind.DIFFERENT, ContentDifference.describe(wanted, here));
    } catch (RejectedKeyException e) {
      return Outcome.of(entry, Kind.REJECTED, e.getMessage());
    }
  }

  @Override
  public void onOutcomes(List<Outcome> outcomes) {
    outcomes.forEach(report::add);
  }

  @Override
  public void onPosition(long position) {
    // A comparison that continued would not show one state of the ring.
  }

  @Override
  public void forEachSweptBucket(Set<Bucket> named, Consumer<Bucket> action) {
    Set<Bucket> buckets = new LinkedHashSet<>(named);
    if (source instanceof LiveSource live)
      for (String type : live.types())
        if (exists(type))
          records.forEachBucket(
              type,
              bucket -> {
                if (live.includes(bucket)) buckets.add(bucket);
              });
    buckets.stream().filter(bucket -> exists(bucket.type())).forEach(action);
  }

  private boolean exists(String type) {
    return properties.read(Scope.ofType(type)).isPresent();
  }
}
