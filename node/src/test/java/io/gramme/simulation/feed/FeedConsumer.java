package io.gramme.simulation.feed;

import io.gramme.core.causality.Siblings;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.service.feed.Feeds.Change;
import io.gramme.service.feed.Feeds.Gone;
import io.gramme.service.feed.Feeds.InvalidCursor;
import io.gramme.service.feed.Feeds.Outcome;
import io.gramme.service.feed.Feeds.Page;
import io.gramme.service.feed.Feeds.PageRequest;
import io.gramme.simulation.Event;
import io.gramme.simulation.Machine;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.ViolationException;
import io.gramme.simulation.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Follows the feed as the manual says, and asks any node for each page. It is sometimes absent, and
 * sometimes ends before it has stored a cursor. Each 410 needs a fault that justifies it.
 */
final class FeedConsumer {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final long CATCHING_UP_MILLIS = 60_000;

  /**
   * The last complete page, or the request for the first cursor. Earlier faults justify no 410.
   *
   * @param silent the nodes that did not respond
   */
  private record Proof(long sinceMillis, Ring ring, Set<NodeId> silent) {}

  private record Stored(String cursor, Proof proof) {}

  private final World world;
  private final RandomSource random;
  private final FeedScenario feed;
  private final Mirror mirror;
  private final LostLogs lostLogs;
  private final Logs logs;
  private Optional<Stored> stored = Optional.empty();
  private long completeSinceMillis = -1;
  private long absentUntilMillis;

  /** Each request has a number, so that a late response has no effect. */
  private long request;

  FeedConsumer(World world, FeedScenario feed, Mirror mirror, LostLogs lostLogs, Logs logs) {
    this.lostLogs = lostLogs;
    this.logs = logs;
    this.world = world;
    this.random = world.random;
    this.feed = feed;
    this.mirror = mirror;
  }

  void begin() {
    askAfter(0);
  }

  void leave() {
    absentUntilMillis = Long.MAX_VALUE;
  }

  void resume() {
    absentUntilMillis = 0;
  }

  /** Runs the history until a page that begins from now on is complete. */
  void awaitCompletePage() {
    long since = world.now();
    world.await(
        CATCHING_UP_MILLIS,
        "no page is complete",
        () -> stored.isPresent() && completeSinceMillis >= since);
  }

  private void askAfter(long millis) {
    long current = ++request;
    world.timeline.after(
        millis,
        () -> {
          if (current == request) ask();
        });
  }

  private void ask() {
    Machine machine = world.members.anyParticipant();
    boolean serves = machine.process().isPresent() && machine.catalog().hasFeed(feed.bucket);
    if (world.now() < absentUntilMillis || !serves) {
      askAfter(250);
    } else {
      askAt(machine, random.any(List.of(1, 3, 100)));
    }
  }

  /** Requests one page, also during an absence. */
  void askAt(Machine machine, int max) {
    askAfter(TIMEOUT.toMillis() + 100);
    long current = request;
    machine.deliver(process -> {
      if (current != request || !machine.catalog().hasFeed(feed.bucket)) return;
      var asked = new PageRequest(feed.bucket, stored.map(Stored::cursor), max, TIMEOUT);
      FeedPage page = new FeedPage(process, logs, asked);
      page.begin(outcome -> {
        if (current == request) onOutcome(machine.id, page, max, outcome);
      });
    });
  }

  private void onOutcome(NodeId from, FeedPage source, int max, Outcome outcome) {
    if (outcome instanceof InvalidCursor it) throw new ViolationException(it.why());
    if (!(outcome instanceof Page page)) {
      world.note(() -> from + " returns " + outcome);
      if (outcome instanceof Gone gone) onGone(gone);
      else world.count(FeedEvent.REFUSED_PAGES, 1);
      askAfter(random.between(50, 500));
    } else if (stored.isEmpty()) {
      world.note(() -> from + " returns a first cursor without " + source.silent);
      onFirstCursor(new Stored(page.cursor().text(), proofOf(source)));
    } else {
      if (!page.changes().isEmpty() || !page.isComplete())
        world.note(() ->
            "%s returns a page; complete: %s, lost logs: %d"
                .formatted(from, page.isComplete(), page.cursor().lost().size()));
      if (page.changes().stream().map(Change::key).distinct().limit(max).count()
          < page.changes().size())
        throw new ViolationException("a page names a key twice, or has more than " + max);
      onPage(source, page);
    }
  }

  private void onFirstCursor(Stored first) {
    request++;
    mirror.clear();
    Runnable follow =
        () -> {
          stored = Optional.of(first);
          continueSoon();
        };
    new KeyListing(world, feed, mirror, follow).begin();
  }

  private void onPage(FeedPage source, Page page) {
    world.count(page.isComplete() ? FeedEvent.COMPLETE_PAGES : FeedEvent.INCOMPLETE_PAGES, 1);
    if (!source.ring.isSettled()) world.count(FeedEvent.PAGES_DURING_MOVES, 1);
    for (Change change : page.changes()) {
      world.count(change.found().isPresent() ? FeedEvent.CHANGES : FeedEvent.REAPED_CHANGES, 1);
      mirror.apply(
          change.key(), change.found().map(ReadOutcome.Found::siblings).orElse(Siblings.NONE));
    }
    if (world.hasFaults() && !feed.theme.isScripted() && random.chance(100)) {
      world.count(FeedEvent.FORGOTTEN_CURSORS, 1);
    } else {
      if (page.isComplete()) completeSinceMillis = source.startMillis;
      Proof proof = page.isComplete() ? proofOf(source) : stored.orElseThrow().proof();
      stored = Optional.of(new Stored(page.cursor().text(), proof));
    }
    continueSoon();
  }

  private void continueSoon() {
    if (world.hasFaults() && random.chance(feed.absencesPerMille)) {
      absentUntilMillis = world.now() + random.below(feed.maxAbsenceMillis);
      world.note(() -> "the consumer is absent until " + absentUntilMillis);
    }
    askAfter(
        random.between(
            1, world.hasFaults() ? feed.maxPauseMillis : Math.max(1_000, feed.maxPauseMillis)));
  }

  private static Proof proofOf(FeedPage page) {
    return new Proof(page.startMillis, page.ring, Set.copyOf(page.silent));
  }

  private void onGone(Gone gone) {
    if (!isJustified(gone, stored.orElseThrow().proof()))
      throw new ViolationException("a needless 410: " + gone.why());
    world.count(
        switch (gone.cause()) {
          case LOST_LOGS -> FeedEvent.GONE_FOR_LOST_LOGS;
          case TRIMMED -> FeedEvent.GONE_FOR_TRIMMING;
          default -> FeedEvent.GONE_FOR_OTHER_CAUSES;
        },
        1);
    stored = Optional.empty();
  }

  /** Limit "Early 410". */
  private boolean isJustified(Gone gone, Proof proof) {
    long ageMillis = world.now() - proof.sinceMillis() + world.scenario.clockDifferenceMillis();
    long earlierMillis =
        proof.sinceMillis() - lostLogs.unreadSince(proof.sinceMillis(), proof.ring());
    boolean outlastsRetention = ageMillis + earlierMillis >= world.scenario.logRetention.toMillis();
    boolean outlastsReaping = ageMillis >= world.scenario.reapDelayMillis();
    boolean wasOff = world.hasHappened(FeedEvent.FEEDS_TURNED_OFF);
    Set<NodeId> lost = lostLogs.since(proof.sinceMillis(), proof.ring());
    lost.addAll(proof.silent());
    // A node that returns to the ring brings a log whose beginning may be trimmed.
    boolean hasTrimmed = world.hasHappened(Event.TRIMMED_LOGS);
    // To a wrong clock, a cursor looks old. So do the entries of one that was behind, after its
    // correction.
    boolean hasWrongTimes = world.hasHappened(Event.STARTS_WITH_WRONG_CLOCK);
    if (outlastsReaping || hasTrimmed || hasWrongTimes)
      lost.addAll(lostLogs.joinedSince(proof.ring()));
    long commits = world.members.latestRing().version().epoch() - proof.ring().version().epoch();
    return switch (gone.cause()) {
      case TRIMMED ->
          outlastsRetention
              || hasTrimmed && (hasWrongTimes || lostLogs.hasReturnedSince(proof.ring()));
      case LOST_LOGS -> wasOff || lost.size() >= lostLogs.majority();
      case RING_HISTORY -> outlastsReaping && commits > 1;
      case TURNED_OFF -> wasOff;
    };
  }
}
