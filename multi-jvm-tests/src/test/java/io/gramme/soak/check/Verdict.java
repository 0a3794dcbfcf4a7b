package io.gramme.soak.check;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;

import io.gramme.soak.history.Entry;
import io.gramme.soak.history.Entry.ConsistentAudit;
import io.gramme.soak.history.Entry.ConsistentRead;
import io.gramme.soak.history.Entry.ConsistentWrite;
import io.gramme.soak.history.Entry.End;
import io.gramme.soak.history.Entry.Fault;
import io.gramme.soak.history.Entry.Increment;
import io.gramme.soak.history.Entry.MirrorAudit;
import io.gramme.soak.history.Entry.Page;
import io.gramme.soak.history.Entry.Query;
import io.gramme.soak.history.Entry.Read;
import io.gramme.soak.history.Entry.RedisRequest;
import io.gramme.soak.history.Entry.Request;
import io.gramme.soak.history.Entry.SessionStep;
import io.gramme.soak.history.Entry.TokenRead;
import io.gramme.soak.history.Entry.Write;
import io.gramme.soak.history.FaultKind;
import io.gramme.soak.history.Feed;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.RedisCommand.Verb;
import io.gramme.soak.history.Span;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The judgement of a history. It passes if it has no violation and is enough evidence. */
public final class Verdict {

  /** The number of acknowledged writes that each kind of key needs. */
  static final int MIN_WRITES = 20;

  /** The number of successful reads with a token that a history needs. */
  static final int MIN_TOKEN_READS = 20;

  /** The number of events of feeds that a history needs. */
  static final int MIN_EVENTS = 20;

  /** The number of acknowledged increments that a history needs, far more than its audits have. */
  static final int MIN_INCREMENTS = 50;

  /** The number of sessions that a history must renew and end. */
  static final int MIN_SESSIONS = 5;

  /** The number of commands of each kind at the Redis port that must have changed a key. */
  static final int MIN_REDIS_CHANGES = 2;

  private static final int SHOWN_PER_TYPE = 3;

  private final List<Entry> history;
  private final List<KeyHistory> keys = new ArrayList<>();
  private final List<ConsistentHistory> consistentKeys = new ArrayList<>();
  private final List<FeedHistory> feeds = new ArrayList<>();
  private final List<SessionRules> sessions = new ArrayList<>();
  private final List<RedisHistory> redisKeys = new ArrayList<>();
  private final List<Violation> violations;

  /** Judges a history. */
  public Verdict(List<Entry> history) {
    this.history = List.copyOf(history);
    List<Span> lostDisks =
        all(Fault.class).filter(it -> it.kind() == FaultKind.LOST_DISK).map(Fault::span).toList();
    all(Entry.OfKey.class)
        .collect(groupingBy(Entry.OfKey::key, LinkedHashMap::new, toList()))
        .forEach((key, entries) -> {
          if (key.kind() == Key.Kind.CONSISTENT)
            consistentKeys.add(new ConsistentHistory(key, entries));
          else keys.add(new KeyHistory(key, entries, lostDisks));
        });
    List<Fault> faults = all(Fault.class).toList();
    all(Entry.OfFeed.class)
        .collect(groupingBy(Entry.OfFeed::feed, LinkedHashMap::new, toList()))
        .forEach((feed, entries) ->
            feeds.add(new FeedHistory(feed, entries, byName(feed, keys, KeyHistory::key), faults)));
    all(SessionStep.class)
        .collect(groupingBy(SessionStep::key, LinkedHashMap::new, toList()))
        .forEach((key, steps) -> sessions.add(new SessionRules(key, steps)));
    all(RedisRequest.class)
        .collect(groupingBy(RedisRequest::key, LinkedHashMap::new, toList()))
        .forEach((key, requests) -> redisKeys.add(new RedisHistory(key, requests)));
    violations =
        Stream.of(
                keys.stream().flatMap(key -> key.violations().stream()),
                consistentKeys.stream().flatMap(key -> key.violations().stream()),
                sessions.stream().flatMap(session -> session.violations().stream()),
                redisKeys.stream().flatMap(key -> key.violations().stream()),
                new IncrementRules(all(Increment.class).toList()).violations().stream(),
                all(Query.class).flatMap(query -> QueryRules.of(query, keys).violations()),
                feeds.stream().flatMap(FeedHistory::violations),
                feeds.stream().flatMap(this::ofEvents))
            .flatMap(Function.identity())
            .toList();
  }

  public boolean hasPassed() {
    return violations.isEmpty() && gaps().isEmpty();
  }

  List<Violation> violations() {
    return violations;
  }

  /** The reasons why the history proves too little. */
  List<String> gaps() {
    List<String> gaps = new ArrayList<>();
    if (all(End.class).findAny().isEmpty()) gaps.add("the history has no end");
    all(End.class).map(End::problem).filter(it -> !it.isEmpty()).forEach(gaps::add);
    long unaudited =
        keys.stream().filter(key -> !key.isAudited()).count()
            + consistentKeys.stream().filter(key -> !key.isAudited()).count()
            + redisKeys.stream().filter(key -> !key.isAudited()).count()
            + sessions.stream().filter(session -> !session.isAudited()).count();
    if (unaudited > 0) gaps.add(unaudited + " keys have no audit");
    long undecided = consistentKeys.stream().filter(ConsistentHistory::isUndecided).count();
    if (undecided > 0) gaps.add(undecided + " consistent keys have too many orders to judge them");
    // Limit "Undecided keys": no revisions order the commands of a Redis key.
    if (3 * redisKeys.stream().filter(RedisHistory::isUndecided).count() > redisKeys.size())
      gaps.add("more than a third of the Redis keys have too many orders to judge them");
    // Limit "Failed requests".
    if (2 * plainRequests().filter(Request::hasSucceeded).count() < plainRequests().count())
      gaps.add("fewer than half of the requests succeeded");
    for (Key.Kind kind : Key.Kind.ORDINARY) {
      if (acknowledged().filter(write -> write.key().kind() == kind).count() < MIN_WRITES)
        gaps.add("fewer than " + MIN_WRITES + " writes were acknowledged for: " + words(kind));
    }
    if (racingWrites().filter(Request::hasSucceeded).count() < MIN_WRITES)
      gaps.add("fewer than " + MIN_WRITES + " consistent writes were acknowledged during faults");
    if (all(Increment.class).filter(Increment::hasSucceeded).count() < MIN_INCREMENTS)
      gaps.add("fewer than " + MIN_INCREMENTS + " increments were acknowledged");
    for (Verb verb : Verb.values())
      if (verb != Verb.GET && redisChanges().filter(verb::equals).count() < MIN_REDIS_CHANGES)
        gaps.add("fewer than " + MIN_REDIS_CHANGES + " Redis commands changed a key: " + verb);
    if (endedSessions() < MIN_SESSIONS)
      gaps.add("fewer than " + MIN_SESSIONS + " sessions were renewed and ended");
    if (all(TokenRead.class).filter(Request::hasSucceeded).count() < MIN_TOKEN_READS)
      gaps.add("fewer than " + MIN_TOKEN_READS + " reads with a token succeeded");
    if (all(Query.class).allMatch(query -> query.matches().isEmpty()))
      gaps.add("no query returned a result");
    if (events() < MIN_EVENTS) gaps.add("feeds returned fewer than " + MIN_EVENTS + " events");
    long uncompared = feeds.stream().filter(feed -> !feed.isAudited()).count();
    if (uncompared > 0) gaps.add(uncompared + " mirrors have no audit");
    return gaps;
  }

  /** The summary for people. Its last line is the verdict. */
  public List<String> summary() {
    List<String> lines = new ArrayList<>();
    all(Entry.Start.class).forEach(start -> lines.add("seed          " + start.seed()));
    all(End.class).forEach(end -> lines.add("duration      " + end.micros() / 1_000_000 + " s"));
    lines.add("requests      " + outcomes(plainRequests()));
    lines.add("acknowledged  " + counts(acknowledged(), write -> write.key().kind()));
    lines.add("token reads   " + outcomes(all(TokenRead.class)));
    lines.add("consistent    reads: " + outcomes(all(ConsistentRead.class)));
    lines.add("consistent    writes: " + outcomes(all(ConsistentWrite.class)));
    lines.add("increments    " + outcomes(all(Increment.class)));
    lines.add(
        "sessions      %d renewed and ended; requests: %s"
            .formatted(endedSessions(), outcomes(all(SessionStep.class))));
    lines.add("redis         commands: " + outcomes(all(RedisRequest.class)));
    lines.add("redis         changes: " + counts(redisChanges(), Function.identity()));
    lines.add("queries       " + counts(all(Query.class), it -> it.exchange().outcome()));
    lines.add("pages         " + counts(all(Page.class), it -> it.exchange().outcome()));
    lines.add(
        "feeds         %d consumers, %d events, %d new beginnings, %d comparisons of a key"
            .formatted(
                feeds.size(),
                events(),
                feeds.stream().mapToLong(FeedHistory::newBeginnings).sum(),
                all(MirrorAudit.class).mapToLong(audit -> audit.bucket().size()).sum()));
    lines.add(
        "keys          " + keys.size() + " ordinary, " + consistentKeys.size() + " consistent");
    lines.add("faults        " + counts(all(Fault.class), Fault::kind));
    lines.add("violations    " + counts(violations.stream(), Violation::type));
    for (Violation.Type type : Violation.Type.values())
      violations.stream()
          .filter(violation -> violation.type() == type)
          .limit(SHOWN_PER_TYPE)
          .forEach(violation -> lines.add("  " + violation));
    gaps().forEach(gap -> lines.add("incomplete    " + gap));
    lines.add("verdict       " + (hasPassed() ? "passed" : "FAILED"));
    return lines;
  }

  private Stream<Violation> ofEvents(FeedHistory feed) {
    return new EventRules(feed, byName(feed.feed(), consistentKeys, ConsistentHistory::key))
        .violations();
  }

  private long endedSessions() {
    return sessions.stream().filter(SessionRules::isRenewedAndEnded).count();
  }

  private Stream<Verb> redisChanges() {
    return all(RedisRequest.class)
        .filter(it -> it.result() != 0)
        .map(it -> it.command().verb())
        .filter(verb -> verb != Verb.GET);
  }

  private long events() {
    return all(Page.class).mapToLong(page -> page.events().size()).sum();
  }

  /** The requests that must succeed on both sides of a partition, if they reach enough nodes. */
  private Stream<Request> plainRequests() {
    return Stream.concat(all(Read.class), all(Write.class));
  }

  /** The consistent writes outside the audits, which show nothing about faults. */
  private Stream<ConsistentWrite> racingWrites() {
    List<Span> audits = all(ConsistentAudit.class).map(ConsistentAudit::span).toList();
    return all(ConsistentWrite.class)
        .filter(write -> audits.stream().noneMatch(audit -> audit.contains(write.span())));
  }

  private Stream<Write> acknowledged() {
    return all(Write.class).filter(Write::hasSucceeded);
  }

  private <T> Stream<T> all(Class<T> type) {
    return history.stream().filter(type::isInstance).map(type::cast);
  }

  /** The histories of the keys in the bucket of a feed. */
  private static <T> Map<String, T> byName(Feed feed, List<T> histories, Function<T, Key> key) {
    return histories.stream()
        .filter(it -> feed.contains(key.apply(it)))
        .collect(toMap(it -> key.apply(it).name(), Function.identity()));
  }

  private static String outcomes(Stream<? extends Entry.Exchanged> requests) {
    return counts(requests, request -> request.exchange().outcome());
  }

  private static <T, E extends Enum<E>> String counts(Stream<T> items, Function<T, E> group) {
    String counts =
        items.collect(groupingBy(group, TreeMap::new, counting())).entrySet().stream()
            .map(count -> count.getValue() + " " + words(count.getKey()))
            .collect(joining(", "));
    return counts.isEmpty() ? "none" : counts;
  }

  private static String words(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
