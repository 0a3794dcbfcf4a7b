package io.gramme.soak.check;

import io.gramme.soak.history.Change;
import io.gramme.soak.history.Content;
import io.gramme.soak.history.Entry;
import io.gramme.soak.history.Event;
import io.gramme.soak.history.Exchange;
import io.gramme.soak.history.FaultKind;
import io.gramme.soak.history.Feed;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.KeyRange;
import io.gramme.soak.history.Match;
import io.gramme.soak.history.Outcome;
import io.gramme.soak.history.Proposal;
import io.gramme.soak.history.Span;
import io.gramme.soak.history.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A history of one key, in which each entry takes a millisecond and follows the one before. */
final class SmallHistory {

  private static final Map<Integer, String> EQUAL_DIGESTS = Map.of(1, "a1", 2, "a1", 3, "a1");

  private final Key key;
  private final List<Entry> entries = new ArrayList<>();
  private long nowMicros;
  private int node = 1;
  private Span token = new Span(0, 0);

  SmallHistory(Key.Kind kind, int replicas, Key.Quorum quorum) {
    key = new Key(kind, replicas, quorum, "cart");
  }

  static SmallHistory of(Key.Kind kind) {
    return new SmallHistory(kind, 3, Key.Quorum.SLOPPY);
  }

  static Change put(String value, String... replaced) {
    return Change.put(value, List.of(replaced));
  }

  static Change delete(String... replaced) {
    return Change.delete(List.of(replaced));
  }

  static Content values(String... values) {
    return new Content(List.of(values), 0);
  }

  static Content count(long count) {
    return new Content(List.of(), count);
  }

  /** Sends the next requests to another node. */
  SmallHistory at(int other) {
    node = other;
    return this;
  }

  /** Moves the time of the next entries; a negative number makes them overlap earlier ones. */
  SmallHistory after(long millis) {
    nowMicros += millis * 1000;
    return this;
  }

  SmallHistory acknowledged(Change... changes) {
    for (Change change : changes) write(Outcome.SUCCEEDED, change);
    return this;
  }

  SmallHistory write(Outcome outcome, Change change) {
    return with(new Entry.Write(key, exchange(outcome), change));
  }

  SmallHistory read(Content content) {
    return with(new Entry.Read(key, exchange(Outcome.SUCCEEDED), content));
  }

  /** Keeps the token of the last request for the next reads with a token. */
  SmallHistory keepToken() {
    token = ((Entry.Request) entries.get(entries.size() - 1)).span();
    return this;
  }

  SmallHistory readAfter(Content content) {
    return with(new Entry.TokenRead(key, exchange(Outcome.SUCCEEDED), content, token));
  }

  /** An acknowledged put of a consistent key. */
  SmallHistory stored(Proposal put, long revision) {
    return with(new Entry.ConsistentWrite(key, exchange(Outcome.SUCCEEDED), put, revision));
  }

  /** A write of a consistent key whose response has no revision. */
  SmallHistory write(Outcome outcome, Proposal proposal) {
    return with(new Entry.ConsistentWrite(key, exchange(outcome), proposal, 0));
  }

  SmallHistory found(String value, long revision) {
    Version version = new Version(value, revision);
    return with(new Entry.ConsistentRead(key, exchange(Outcome.SUCCEEDED), version));
  }

  SmallHistory foundNothing() {
    return found("", 0);
  }

  /** The audit of a consistent key, with its requests. */
  SmallHistory audit(List<Integer> members, Consumer<SmallHistory> requests) {
    long beginMicros = nowMicros;
    requests.accept(this);
    return with(new Entry.ConsistentAudit(key, new Span(beginMicros, nowMicros), members));
  }

  /** A successful query that returns the entries of these values, in this order. */
  SmallHistory query(String... values) {
    return query(Outcome.SUCCEEDED, Stream.of(values).map(it -> Match.of(key, it)).toList());
  }

  SmallHistory query(Outcome outcome, List<Match> matches) {
    KeyRange range = new KeyRange(key.kind(), key.replicas(), "ca");
    return with(new Entry.Query(range, exchange(outcome), matches));
  }

  SmallHistory lostDisk() {
    return fault(FaultKind.LOST_DISK);
  }

  SmallHistory fault(FaultKind kind) {
    return with(new Entry.Fault(kind, List.of(node), next()));
  }

  /** A complete page with an event of this key. */
  SmallHistory event(Content content) {
    return page(new Event(key.name(), content, false));
  }

  SmallHistory page(Event... events) {
    return with(new Entry.Page(feed(), exchange(Outcome.SUCCEEDED), List.of(events), true));
  }

  SmallHistory failedPage(Outcome outcome) {
    return with(new Entry.Page(feed(), exchange(outcome), List.of(), false));
  }

  SmallHistory beginning(Map<String, Content> listed) {
    return with(new Entry.Beginning(feed(), next(), listed));
  }

  SmallHistory mirrorAudit(Content inBucket) {
    return with(new Entry.MirrorAudit(feed(), next(), Map.of(key.name(), inBucket)));
  }

  SmallHistory audit(Content content) {
    return audit(EQUAL_DIGESTS, Map.of(1, content, 2, content));
  }

  SmallHistory audit(Map<Integer, String> digests, Map<Integer, Content> contents) {
    return with(new Entry.Audit(key, next(), digests, contents));
  }

  List<Entry> entries() {
    return entries;
  }

  List<Violation.Type> violations() {
    return new Verdict(entries).violations().stream().map(Violation::type).toList();
  }

  private SmallHistory with(Entry entry) {
    entries.add(entry);
    return this;
  }

  private Feed feed() {
    return new Feed(key.kind(), key.replicas());
  }

  private Exchange exchange(Outcome outcome) {
    return new Exchange(node, next(), outcome, "");
  }

  private Span next() {
    nowMicros += 1000;
    return new Span(nowMicros - 999, nowMicros);
  }
}
