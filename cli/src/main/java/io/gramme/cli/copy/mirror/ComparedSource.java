package io.gramme.cli.copy.mirror;

import com.google.common.collect.Lists;
import io.gramme.cli.copy.files.Selection;
import io.gramme.cli.copy.importing.Item;
import io.gramme.cli.copy.importing.LiveSource;
import io.gramme.cli.copy.records.Content;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.cli.copy.records.RingRecords.KeyPage;
import io.gramme.cli.copy.records.SmallBuckets;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.setup.RingSchema;
import io.gramme.cli.setup.SchemaComparison;
import io.gramme.cli.terminal.ProgressBar;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.service.backup.RecordBatch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The selected keys of the source, for the comparison of an import. */
final class ComparedSource implements LiveSource {

  private final RingRecords records;
  private final String name;
  private final Survey source;
  private final RingSchema target;
  private final Deque<Bucket> buckets;
  private final SmallBuckets small;
  private final Deque<Item> items = new ArrayDeque<>();
  private String continuation = "";

  /**
   * @throws StoppedException if a ring cannot list its buckets
   */
  ComparedSource(Site from, Site into, Selection selection) {
    this.records = new RingRecords(from.session());
    this.name = from.name();
    this.source = Survey.of(from, selection).whole();
    this.target = RingSchema.read(into.session());
    this.buckets = new ArrayDeque<>(source.filled());
    this.small = records.smallOf(buckets);
    for (String type : selection.types())
      if (!types().contains(type))
        throw new IllegalArgumentException("Neither ring has a bucket type " + type + ".");
  }

  @Override
  public Optional<Item> next() {
    while (items.isEmpty() && !buckets.isEmpty()) {
      KeyPage page =
          small
              .of(buckets.element())
              .map(it -> new KeyPage(it.keys(), ""))
              .orElseGet(() -> records.keys(buckets.element(), continuation, Integer.MAX_VALUE));
      for (List<Key> keys : Lists.partition(page.keys(), RecordBatch.SLICE_ITEMS))
        items.addAll(SourceReads.entries(records, keys, () -> {}));
      continuation = page.continuation();
      if (continuation.isEmpty()) buckets.remove();
    }
    return Optional.ofNullable(items.poll());
  }

  @Override
  public Item.Entry entry(Key key) {
    return source.types().contains(key.bucket().type())
        ? SourceReads.entries(records, List.of(key), () -> {}).get(0)
        : Item.Entry.of("", key, Content.ABSENT);
  }

  @Override
  public List<String> differentProperties() {
    SchemaComparison comparison = source.comparedWith(target, Set.of());
    return Stream.concat(
            comparison.objections().stream().map(SchemaComparison.Objection::sentence),
            comparison.changes().stream().map(change -> "the mirror would " + change.text()))
        .toList();
  }

  /** A wiped source lacks types whose keys the target has. */
  @Override
  public List<String> types() {
    return Stream.concat(source.types().stream(), target.types().keySet().stream())
        .filter(type -> source.selection().contains(Scope.ofType(type)))
        .distinct()
        .sorted()
        .toList();
  }

  @Override
  public boolean includes(Bucket bucket) {
    return Survey.includes(source.selection(), Scope.of(bucket));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Optional<String> fingerprint() {
    return Optional.empty();
  }

  @Override
  public Optional<ProgressBar> progress() {
    return Optional.empty();
  }

  @Override
  public void close() {}
}
