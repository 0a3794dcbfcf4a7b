package io.gramme.simulation.feed;

import io.gramme.core.index.Query;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.quorum.Quorum;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOptions.Flag;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.service.query.IndexRound;
import io.gramme.service.query.Queries.Outcome;
import io.gramme.simulation.KeyValue;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.PagedQuery;
import io.gramme.simulation.World;
import java.time.Duration;
import java.util.List;

/**
 * The beginning of a consumer: the real {@link IndexRound} queries {@code $bucket} with {@code
 * r=quorum}, and each key is read into the mirror with {@code pr=quorum}. It repeats what fails.
 */
final class KeyListing {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final ReadOptions READING =
      new ReadOptions(
          Quorum.DEFAULT, Quorum.QUORUM, Quorum.DEFAULT, Flag.DEFAULT, Flag.DEFAULT, TIMEOUT);

  private final World world;
  private final Bucket bucket;
  private final Mirror mirror;
  private final Runnable onEnd;

  /** Each attempt has a number, so that late and repeated responses have no effect. */
  private long attempt;

  KeyListing(World world, FeedScenario feed, Mirror mirror, Runnable onEnd) {
    this.world = world;
    this.bucket = feed.bucket;
    this.mirror = mirror;
    this.onEnd = onEnd;
  }

  void begin() {
    long current = attempt(this::begin);
    int pageEntries = world.random.any(List.of(5, 100));
    var request =
        new PagedQuery.Request(
            new Query(bucket, TermRange.ALL_KEYS), pageEntries, Quorum.QUORUM, TIMEOUT);
    world
        .members
        .anyParticipant()
        .deliver(process -> {
          if (process.machine.isParticipant())
            new PagedQuery(process, request, new Names(process, current)).begin();
        });
  }

  private void read(List<Blob> names) {
    if (names.isEmpty()) {
      attempt++;
      world.count(FeedEvent.LISTINGS, 1);
      onEnd.run();
      return;
    }
    long current = attempt(() -> read(names));
    Key key = new Key(bucket, names.get(0));
    world
        .members
        .anyParticipant()
        .deliver(it -> new KeyValue(it).get(key, READING, read -> onRead(current, names, read)));
  }

  private void onRead(long number, List<Blob> names, ReadOutcome outcome) {
    if (number != attempt || outcome instanceof ReadOutcome.Refused) return;
    if (outcome instanceof ReadOutcome.Found found) mirror.apply(names.get(0), found.siblings());
    read(names.subList(1, names.size()));
  }

  private long attempt(Runnable again) {
    long current = ++attempt;
    world.timeline.after(
        TIMEOUT.toMillis(),
        () -> {
          if (current == attempt) again.run();
        });
    return current;
  }

  private final class Names implements PagedQuery.Listener {

    private final NodeProcess process;
    private final long number;

    Names(NodeProcess process, long number) {
      this.process = process;
      this.number = number;
    }

    @Override
    public void onFenced() {
      world.count(FeedEvent.FENCED_LISTINGS, process.id());
    }

    @Override
    public void onComplete(List<TermEntry> results) {
      if (number != attempt) return;
      List<Blob> names = results.stream().map(TermEntry::key).toList();
      world.note(() -> process.id() + " lists " + names.stream().map(Blob::text).toList());
      KeyListing.this.read(names);
    }

    @Override
    public void onFailure(Outcome outcome) {
      world.note(() -> process.id() + " cannot list: " + outcome);
    }
  }
}
