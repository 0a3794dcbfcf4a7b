package io.gramme.soak.check;

import io.gramme.soak.check.Violation.Type;
import io.gramme.soak.history.Content;
import io.gramme.soak.history.Entry;
import io.gramme.soak.history.Entry.Beginning;
import io.gramme.soak.history.Entry.Fault;
import io.gramme.soak.history.Entry.MirrorAudit;
import io.gramme.soak.history.Entry.Page;
import io.gramme.soak.history.Feed;
import io.gramme.soak.history.Mirror;
import io.gramme.soak.history.Outcome;
import io.gramme.soak.history.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * All entries of one consumer, in their order. At each audit, the mirror that its pages yield must
 * equal the bucket, and each 410 needs a cause.
 *
 * @param keys the histories of the bucket's ordinary keys, by name
 */
record FeedHistory(
    Feed feed, List<Entry.OfFeed> entries, Map<String, KeyHistory> keys, List<Fault> faults) {

  /** For a cursor of this age, a node that has joined is a lost log. */
  private static final Duration REAP_DELAY = Duration.ofSeconds(130);

  Stream<Violation> violations() {
    return Stream.concat(mirrorDifferences(), all(Page.class).flatMap(this::ofResponse));
  }

  /** Whether an audit follows the last page. */
  boolean isAudited() {
    return entries.get(entries.size() - 1) instanceof MirrorAudit;
  }

  /** The number of beginnings after the first. */
  long newBeginnings() {
    return all(Beginning.class).skip(1).count();
  }

  private Stream<Violation> mirrorDifferences() {
    List<Violation> violations = new ArrayList<>();
    Mirror mirror = new Mirror();
    for (Entry.OfFeed entry : entries) {
      if (entry instanceof Beginning beginning) mirror.apply(beginning);
      if (entry instanceof Page page) mirror.apply(page);
      if (entry instanceof MirrorAudit audit)
        for (String key : mirror.differences(audit.bucket()))
          if (!isLostByRing(key, audit)) violations.add(difference(key, mirror, audit));
    }
    return violations.stream();
  }

  /**
   * Row "any write": a feed does not withdraw a write that the ring itself loses. If another
   * replica has any record of the key, its repair causes an event. With one replica, the consumer
   * receives 410.
   */
  private boolean isLostByRing(String key, MirrorAudit audit) {
    return feed.replicas() > 1
        && audit.bucket().get(key).equals(Content.NONE)
        && keys.containsKey(key)
        && keys.get(key).mayHaveLostAllWrites();
  }

  private Violation difference(String key, Mirror mirror, MirrorAudit audit) {
    return new Violation(
        Type.MIRROR_DIFFERS,
        keys.containsKey(key) ? keys.get(key).key() : feed.key(key),
        "at %d s, the mirror has %s and the bucket %s"
            .formatted(seconds(audit.span()), mirror.content(key), audit.bucket().get(key)));
  }

  private Stream<Violation> ofResponse(Page page) {
    Outcome outcome = page.exchange().outcome();
    if (outcome == Outcome.INVALID) return Stream.of(violation(Type.INVALID_RESPONSE, page));
    if (outcome == Outcome.GONE && possiblyLostLogs(page.span()) < feed.majority())
      return Stream.of(violation(Type.GONE_WITHOUT_CAUSE, page));
    return Stream.empty();
  }

  /**
   * Limit "Early 410". An audit ends with a complete page of a healed ring, after which no log
   * counts as lost.
   */
  private long possiblyLostLogs(Span page) {
    return faults.stream()
        .filter(fault -> !page.precedes(fault.span()) && losesLog(fault, page))
        .filter(fault ->
            all(MirrorAudit.class)
                .map(MirrorAudit::span)
                .noneMatch(audit -> fault.span().precedes(audit) && audit.precedes(page)))
        .count();
  }

  private boolean losesLog(Fault fault, Span page) {
    return switch (fault.kind()) {
      case LOST_DISK, LEAVE, GARBLED_LOG, FAILED_SYNC -> true;
      case JOIN, REPLACEMENT -> hasOldCursor(page);
      case SHORT_PAUSE, LONG_PAUSE, KILL, POWER_LOSS, PARTITION -> false;
    };
  }

  private boolean hasOldCursor(Span page) {
    long oldMicros = page.endMicros() - REAP_DELAY.toMillis() * 1000;
    return all(Page.class)
        .filter(Page::isComplete)
        .map(Page::span)
        .noneMatch(earlier -> earlier.beginMicros() > oldMicros && earlier.precedes(page));
  }

  private Violation violation(Type type, Page page) {
    return new Violation(
        type,
        feed.key("*"),
        "a page at n%d after %d s: %s"
            .formatted(page.exchange().node(), seconds(page.span()), page.exchange().error()));
  }

  private static long seconds(Span span) {
    return span.endMicros() / 1_000_000;
  }

  private <T> Stream<T> all(Class<T> type) {
    return entries.stream().filter(type::isInstance).map(type::cast);
  }
}
