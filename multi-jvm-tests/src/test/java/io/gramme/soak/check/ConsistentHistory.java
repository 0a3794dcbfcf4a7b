package io.gramme.soak.check;

import io.gramme.soak.check.Linearization.Found;
import io.gramme.soak.check.Linearization.Stuck;
import io.gramme.soak.check.Linearization.Undecided;
import io.gramme.soak.check.Step.State;
import io.gramme.soak.check.Violation.Type;
import io.gramme.soak.history.Entry;
import io.gramme.soak.history.Entry.ConsistentAudit;
import io.gramme.soak.history.Entry.ConsistentRead;
import io.gramme.soak.history.Entry.ConsistentWrite;
import io.gramme.soak.history.Entry.Request;
import io.gramme.soak.history.Key;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All entries of one consistent key. No fault of a run excuses a result. */
final class ConsistentHistory {

  /**
   * Limit "Ends of leases": the nodes share one wall clock, but the history has a monotonic one.
   */
  static final long LEASE_TOLERANCE_MICROS = 250_000;

  /** Longer than each run, so that a lease may end at any time. */
  private static final long ANY_TIME_MICROS = Long.MAX_VALUE / 4;

  private final Key key;
  private final List<Entry.OfKey> entries;
  private final List<ConsistentRead> reads;
  private final List<ConsistentWrite> writes;
  private final List<Sighting> sightings;
  private final Linearization.Result order;

  ConsistentHistory(Key key, List<Entry.OfKey> entries) {
    this.key = key;
    this.entries = entries;
    reads = all(ConsistentRead.class).toList();
    writes = all(ConsistentWrite.class).toList();
    sightings = Sighting.in(reads, writes);
    order = linearize(LEASE_TOLERANCE_MICROS);
  }

  Key key() {
    return key;
  }

  List<Entry.OfKey> entries() {
    return entries;
  }

  /** The first violation of each type. A wrong value or revision also explains a missing order. */
  List<Violation> violations() {
    List<Violation> ofValues =
        Violation.firstOfEachType(new RevisionRules(key, writes, sightings).violations());
    return Violation.firstOfEachType(
        Stream.of(
                all(Request.class).flatMap(Violation::ofResponse),
                ofValues.isEmpty() ? ofOrder().stream() : ofValues.stream(),
                all(ConsistentAudit.class).flatMap(audit -> ofAudit(audit).stream()))
            .flatMap(violations -> violations));
  }

  boolean isAudited() {
    return all(ConsistentAudit.class).findAny().isPresent();
  }

  /** Whether the search for an order has reached its limit. */
  boolean isUndecided() {
    return order instanceof Undecided;
  }

  private Linearization.Result linearize(long toleranceMicros) {
    return new Register(reads, writes, sightings, toleranceMicros).linearize();
  }

  private Optional<Violation> ofOrder() {
    if (!(order instanceof Stuck stuck)) return Optional.empty();
    boolean isOnlyExpiry = linearize(ANY_TIME_MICROS) instanceof Found;
    return violation(
        isOnlyExpiry ? Type.WRONG_EXPIRY : Type.NOT_LINEARIZABLE,
        "no order explains %s; the longest one ends with %s"
            .formatted(Evidence.of(stuck.step().request()), words(stuck.state())));
  }

  private Optional<Violation> ofAudit(ConsistentAudit audit) {
    String time = " in the audit at " + Evidence.of(audit.span());
    for (int node : audit.members())
      if (succeededIn(audit, reads).noneMatch(read -> read.exchange().node() == node))
        return violation(Type.UNREADABLE, "no read at n" + node + " succeeded" + time);
    if (succeededIn(audit, writes).findAny().isPresent()) return Optional.empty();
    return violation(Type.UNWRITEABLE, "no write succeeded" + time);
  }

  private static Stream<? extends Request> succeededIn(
      ConsistentAudit audit, List<? extends Request> requests) {
    return requests.stream().filter(it -> it.hasSucceeded() && audit.span().contains(it.span()));
  }

  private static String words(State state) {
    if (state.revision() == State.UNSEEN) return "a value that no client has seen";
    return state.revision() == 0 ? "no value" : "revision " + state.revision();
  }

  private Optional<Violation> violation(Type type, String evidence) {
    return Optional.of(new Violation(type, key, evidence));
  }

  private <T> Stream<T> all(Class<T> type) {
    return entries.stream().filter(type::isInstance).map(type::cast);
  }
}
