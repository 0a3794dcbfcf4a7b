package io.gramme.simulation.vnodes;

import io.gramme.coordination.ReadOptions;
import io.gramme.coordination.ReadOptions.Flag;
import io.gramme.coordination.ReadOutcome;
import io.gramme.model.Blob;
import io.gramme.model.Bucket;
import io.gramme.model.Key;
import io.gramme.quorum.Quorum;
import io.gramme.service.listing.Coverage;
import io.gramme.service.listing.Listing;
import io.gramme.service.listing.ListingRound;
import io.gramme.vnode.VnodeProtocol.ListNames;
import io.gramme.vnode.VnodeProtocol.NamesListed;
import io.gramme.vnode.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The beginning of a consumer: it lists the bucket with the real {@link ListingRound}, and reads
 * each key into the mirror with {@code pr=quorum}. It repeats what fails.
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

  KeyListing(World world, Mirror mirror, Runnable onEnd) {
    this.world = world;
    this.bucket = world.scenario.bucket();
    this.mirror = mirror;
    this.onEnd = onEnd;
  }

  void begin() {
    list(Listing.Position.START, List.of());
  }

  private void list(Listing.Position from, List<Blob> names) {
    long current = attempt(() -> list(from, names));
    Machine machine = world.random.any(world.participants());
    machine.deliver(
        process -> {
          var subject = new Listing.Keys(bucket);
          var reachable = process.peers.reachable();
          Coverage coverage =
              Coverage.of(
                  machine.ring(), machine.catalog(), subject, reachable::contains, node -> false);
          // One partition per page: a lost message then repeats only a part of the listing.
          var round = new ListingRound(subject, from, 100, from.partition() + 1, coverage::sources);
          new Page(process, round, current, names).advance();
        });
  }

  private void read(List<Blob> names) {
    if (names.isEmpty()) {
      attempt++;
      world.count(Event.LISTINGS, 1);
      onEnd.run();
      return;
    }
    long current = attempt(() -> read(names));
    Key key = new Key(bucket, names.get(0));
    world
        .random
        .any(world.participants())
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

  private final class Page {

    private final NodeProcess process;
    private final ListingRound round;
    private final long number;
    private final List<Blob> names;
    private long request;

    Page(NodeProcess process, ListingRound round, long number, List<Blob> before) {
      this.process = process;
      this.round = round;
      this.number = number;
      this.names = new ArrayList<>(before);
    }

    void advance() {
      Object step = round.next();
      if (step instanceof ListingRound.Ask ask) ask(ask);
      else if (number == attempt) end(((ListingRound.Done) step).page());
    }

    private void ask(ListingRound.Ask ask) {
      process.send(
          ask.node(),
          new ListNames(
              request,
              ask.partition(),
              bucket.type(),
              bucket.name(),
              ask.after(),
              ask.limit(),
              process.deadline(TIMEOUT),
              process.replyTo(this::onReply)));
    }

    private void onReply(Reply reply) {
      if (reply.request() != request || !(reply instanceof NamesListed it)) return;
      request++;
      round.onListed(it.names(), it.last(), it.isEnd(), it.isVerified());
      advance();
    }

    private void end(Listing.Page page) {
      if (!page.uncovered().isEmpty()) return;
      world.note(() -> process.id() + " lists " + page.names().stream().map(Blob::text).toList());
      names.addAll(page.names());
      if (page.next().partition() < world.scenario.partitions) list(page.next(), names);
      else read(names);
    }
  }
}
