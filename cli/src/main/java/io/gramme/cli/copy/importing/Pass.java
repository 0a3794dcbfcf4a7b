package io.gramme.cli.copy.importing;

import io.gramme.cli.copy.importing.Mode.BucketWork;
import io.gramme.cli.copy.records.Content;
import io.gramme.cli.copy.records.OrderedWork;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.cli.copy.records.SmallBuckets;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Reads a source once, and then the keys that only the ring has. It forms batches, of which several
 * are in flight while it reads on.
 */
final class Pass implements AutoCloseable {

  private static final String KEYS = "keys";
  private static final int KEYS_PER_REPORT = 64;
  private static final int LARGE_BATCHES_IN_FLIGHT = 3;
  private static final int MIN_KEYS_IN_FLIGHT = 512;

  /**
   * The result of a batch.
   *
   * @param position the number of the source's items up to its end
   */
  private record Done(List<Outcome> outcomes, long position) {}

  private final Source source;
  private final Mode mode;
  private final RingRecords ring;
  private final ProgressMeter meter;
  private final Pace pace;
  private final KeySet returned;
  private final OrderedWork<Done> work = new OrderedWork<>(this::onDone);
  private final Map<Bucket, BucketWork> opened = new HashMap<>();
  private final Set<Bucket> named = new LinkedHashSet<>();
  private Batch batch = new Batch();
  private long position;

  /**
   * @param returned an empty set, which the pass closes
   */
  Pass(
      Source source, Mode mode, RingRecords ring, ProgressMeter meter, Pace pace, KeySet returned) {
    this.source = source;
    this.mode = mode;
    this.ring = ring;
    this.meter = meter;
    this.pace = pace;
    this.returned = returned;
  }

  /**
   * @throws StoppedException if the source or the ring fails. The items before a failure of the
   *     source are finished
   */
  void run() {
    long finished = mode.begin();
    try {
      for (Optional<Item> item = source.next(); item.isPresent(); item = source.next())
        onItem(item.get(), position < finished);
    } finally {
      finish();
    }
    Set<Bucket> swept = new TreeSet<>(Bucket.ORDER);
    mode.forEachSweptBucket(named, swept::add);
    SmallBuckets small = ring.smallOf(swept);
    for (Bucket bucket : swept) sweep(bucket, small.of(bucket));
    finish();
  }

  private void onItem(Item item, boolean isFinished) {
    if (item instanceof Item.Properties properties) {
      onProperties(properties);
      return;
    }
    Item unique = item instanceof Item.Entry entry ? unique(entry) : item;
    if (!isFinished) add(unique);
    position++;
    if (position % pace.batchSize(KEYS_PER_REPORT) != 0) return;
    if (isFinished) meter.count("skipping", position, KEYS);
    else showProgress();
  }

  private void onProperties(Item.Properties properties) {
    Scope scope = properties.scope();
    if (!scope.isType()) named.add(new Bucket(scope.type(), scope.bucket()));
    flush();
    opened.clear();
    mode.onProperties(properties);
  }

  /** A second version of a key would have the dot of the first. */
  private Item unique(Item.Entry entry) {
    named.add(entry.key().bucket());
    if (returned.add(entry.key())) return entry;
    return new Item.Entry(
        entry.origin(),
        entry.key(),
        () -> {
          throw new RejectedKeyException("the source has this key more than once");
        },
        0);
  }

  private void sweep(Bucket bucket, Optional<SmallBuckets.Listed> small) {
    AtomicLong listed = new AtomicLong();
    Consumer<List<Key>> onKeys =
        keys -> {
          addUnreturned(keys);
          meter.count(
              "listing " + bucket.name().text() + " here", listed.addAndGet(keys.size()), KEYS);
        };
    small.ifPresentOrElse(it -> onKeys.accept(it.keys()), () -> ring.forEachKey(bucket, onKeys));
    if (mode.writes() && small.map(SmallBuckets.Listed::hasDeletes).orElse(true))
      ring.confirmDeletes(bucket, this::addUnreturned);
  }

  private void addUnreturned(List<Key> keys) {
    for (Key key : keys) if (returned.add(key)) add(entryOf(key));
  }

  private Item.Entry entryOf(Key key) {
    return source instanceof LiveSource live
        ? live.entry(key)
        : Item.Entry.of("", key, Content.ABSENT);
  }

  private void add(Item item) {
    if (batch.size() >= pace.batchSize(ring.batchSize().keys()) || !batch.accepts(item)) flush();
    if (item instanceof Item.Entry entry)
      batch.add(entry, opened.computeIfAbsent(entry.key().bucket(), mode::open));
    else batch.add((Item.Rejected) item);
  }

  private void flush() {
    if (batch.size() == 0) return;
    Batch full = batch;
    long end = position;
    batch = new Batch();
    pace.await(full.size());
    work.submit(
        () -> new Done(ring.batchSize().timing(full::run), end), batchesInFlight(full.size()));
  }

  /** More batches would only queue at the disks, but a live source needs threads for its reads. */
  private int batchesInFlight(int size) {
    return source instanceof LiveSource
        ? Integer.MAX_VALUE
        : Math.max(LARGE_BATCHES_IN_FLIGHT, MIN_KEYS_IN_FLIGHT / size);
  }

  private void showProgress() {
    source
        .progress()
        .ifPresentOrElse(
            bar -> meter.show(mode.name(), bar), () -> meter.count(mode.name(), position, KEYS));
  }

  private void finish() {
    flush();
    work.finish();
  }

  private void onDone(Done done) {
    mode.onOutcomes(done.outcomes());
    mode.onPosition(done.position());
  }

  @Override
  public void close() {
    work.close();
    returned.close();
  }
}
