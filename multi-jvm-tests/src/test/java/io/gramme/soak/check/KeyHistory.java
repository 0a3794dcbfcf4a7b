package io.gramme.soak.check;

import io.gramme.soak.check.Violation.Type;
import io.gramme.soak.history.Content;
import io.gramme.soak.history.Entry;
import io.gramme.soak.history.Entry.Audit;
import io.gramme.soak.history.Entry.Read;
import io.gramme.soak.history.Entry.Request;
import io.gramme.soak.history.Entry.TokenRead;
import io.gramme.soak.history.Entry.Write;
import io.gramme.soak.history.Exchange;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Span;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * All entries of one ordinary key. It decides which reads must be current, and applies the rules to
 * them.
 *
 * @param lostDisks the times at which any node lost its disk
 */
record KeyHistory(Key key, List<Entry.OfKey> entries, List<Span> lostDisks) {

  /** The first violation of each type. */
  List<Violation> violations() {
    return Violation.firstOfEachType(
        Stream.of(
                all(Request.class).flatMap(Violation::ofResponse),
                all(Read.class).filter(Read::hasSucceeded).flatMap(this::ofRead),
                all(TokenRead.class).filter(TokenRead::hasSucceeded).flatMap(this::ofTokenRead),
                all(Audit.class).flatMap(this::ofAudit))
            .flatMap(Function.identity()));
  }

  boolean isAudited() {
    return all(Audit.class).findAny().isPresent();
  }

  /**
   * The violations in the values that a query shows for this key. They must be current if a read
   * with {@code pr} must be, or if the query follows an audit. A query is no snapshot, so it judges
   * each value by itself while a write can still take effect (limit "Stale reads").
   */
  Stream<Violation> ofQuery(Exchange query, Content content) {
    Observation seen = observation(query.node(), query.span(), content);
    boolean isAudited = all(Audit.class).anyMatch(audit -> audit.span().precedes(query.span()));
    boolean isIntact = !followsLostDisk(query.span());
    if (isAudited && (survivesLostDisk() || isIntact)) return ofObservation(seen.current());
    if (key.quorum() != Key.Quorum.STRICT || !isIntact) return new ValueRules(seen).invented();
    Observation current = seen.current();
    return current.isAtRest() ? ofObservation(current) : ofEachValue(current);
  }

  /** The violations in an event of a feed, under the limit "Stale reads". */
  Stream<Violation> ofEvent(Exchange page, Content content) {
    return ofObservation(observation(page.node(), page.span(), content));
  }

  /** Whether a lost disk can have had the only record of this key. */
  boolean mayHaveLostAllWrites() {
    List<Write> acknowledged = all(Write.class).filter(Write::hasSucceeded).toList();
    if (survivesLostDisk() && !acknowledged.isEmpty()) return false;
    return lostDisks.stream()
        .filter(loss -> all(Write.class).anyMatch(write -> !loss.precedes(write.span())))
        .filter(loss -> acknowledged.stream().noneMatch(write -> loss.precedes(write.span())))
        .anyMatch(loss -> all(Audit.class).noneMatch(audit -> audit.span().precedes(loss)));
  }

  private Stream<Violation> ofEachValue(Observation query) {
    boolean hasSiblings = key.kind() == Key.Kind.SIBLINGS;
    Stream<Violation> shown =
        query.content().values().stream()
            .flatMap(value -> ofObservation(query.showingOnly(value)))
            .filter(violation -> violation.type() != Type.LOST);
    return hasSiblings ? Stream.concat(shown, new ValueRules(query).neverReplaced()) : shown;
  }

  /**
   * Limits "Stale reads" and "Reads after a lost disk": two primaries can both lack a write until
   * the third has repaired them.
   */
  private Stream<Violation> ofRead(Read read) {
    Observation seen = observation(read.exchange().node(), read.span(), read.content());
    boolean isCurrent = key.quorum() == Key.Quorum.STRICT && !followsLostDisk(read.span());
    return ofObservation(isCurrent ? seen.current() : seen);
  }

  /** No fault excuses a read with a token: if the write is lost, the read must fail. */
  private Stream<Violation> ofTokenRead(TokenRead read) {
    Observation seen = observation(read.exchange().node(), read.span(), read.content());
    List<Violation> ofAnyRead = ofObservation(seen).toList();
    if (!ofAnyRead.isEmpty()) return ofAnyRead.stream();
    return ofObservation(seen.reflecting(writesOfToken(read.origin())))
        .map(violation -> new Violation(Type.OLDER_THAN_TOKEN, key, violation.evidence()));
  }

  /** The write that returned a token, or the writes of the values that a read returned with it. */
  private List<Write> writesOfToken(Span origin) {
    List<String> shown =
        all(TokenRead.class)
            .filter(read -> read.span().equals(origin))
            .flatMap(read -> read.content().values().stream())
            .toList();
    return all(Write.class)
        .filter(write -> write.span().equals(origin) || shown.contains(write.change().value()))
        .toList();
  }

  private Stream<Violation> ofAudit(Audit audit) {
    if (Set.copyOf(audit.digests().values()).size() > 1)
      return Stream.of(new Violation(Type.DIVERGED, key, "replicas store " + audit.digests()));
    if (audit.contents().isEmpty())
      return Stream.of(new Violation(Type.UNREADABLE, key, "replicas store " + audit.digests()));
    if (Set.copyOf(audit.contents().values()).size() > 1)
      return Stream.of(new Violation(Type.DIVERGED, key, "nodes return " + audit.contents()));
    int node = Collections.min(audit.contents().keySet());
    Observation seen = observation(node, audit.span(), audit.contents().get(node));
    boolean isCurrent = survivesLostDisk() || !followsLostDisk(audit.span());
    return ofObservation(isCurrent ? seen.current() : seen);
  }

  private Stream<Violation> ofObservation(Observation read) {
    ValueRules values = new ValueRules(read);
    Stream<Violation> missing =
        key.kind() == Key.Kind.LAST_WRITE_WINS
            ? new LastWriteRules(read).violations()
            : values.lost();
    return Stream.of(
            values.invented(), values.returned(), missing, new CounterRules(read).violations())
        .flatMap(Function.identity());
  }

  private Observation observation(int node, Span span, Content content) {
    return Observation.stale(key, node, span, content, all(Write.class).toList());
  }

  /** Whether each acknowledged write is on two disks. The others are in the row "any write". */
  private boolean survivesLostDisk() {
    return key.replicas() > 1 && key.quorum() != Key.Quorum.ONE;
  }

  /** Whether a disk was possibly lost between a write of this key and the end of a read. */
  private boolean followsLostDisk(Span read) {
    return lostDisks.stream()
        .filter(loss -> !read.precedes(loss))
        .anyMatch(loss -> all(Write.class).anyMatch(write -> !loss.precedes(write.span())));
  }

  private <T> Stream<T> all(Class<T> type) {
    return entries.stream().filter(type::isInstance).map(type::cast);
  }
}
