package io.gramme.soak.check;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.gramme.soak.check.Step.State;
import io.gramme.soak.history.Condition;
import io.gramme.soak.history.Entry.ConsistentRead;
import io.gramme.soak.history.Entry.ConsistentWrite;
import io.gramme.soak.history.Entry.Request;
import io.gramme.soak.history.Proposal;
import io.gramme.soak.history.Span;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * The meaning of the requests of a consistent key, as steps of a register with conditions and
 * leases.
 *
 * @param toleranceMicros the time by which a lease may end early or late
 */
record Register(
    List<ConsistentRead> reads,
    List<ConsistentWrite> writes,
    List<Sighting> sightings,
    long toleranceMicros) {

  /** What writes have in common if they can replace each other, as no client saw their values. */
  private record Kind(boolean hasValue, int leaseSeconds, Condition condition) {

    static Kind of(ConsistentWrite write) {
      Proposal proposal = write.proposal();
      return new Kind(proposal.hasValue(), proposal.leaseSeconds(), proposal.condition());
    }
  }

  Linearization.Result linearize() {
    return Linearization.search(required(), optional());
  }

  private List<Step> required() {
    List<Step> steps = new ArrayList<>();
    for (ConsistentRead read : reads)
      if (read.hasSucceeded()) steps.add(finding(read, it -> it == read.version().revision()));
    for (ConsistentWrite write : writes) required(write).ifPresent(steps::add);
    return steps;
  }

  private Optional<Step> required(ConsistentWrite write) {
    return switch (write.exchange().outcome()) {
      case SUCCEEDED -> Optional.of(changing(write, write.span()));
      case CONFLICT -> Optional.of(finding(write, it -> !write.proposal().condition().holdsAt(it)));
      case NOT_FOUND -> Optional.of(finding(write, it -> it == 0));
      case REJECTED, GONE -> Optional.empty();
      case FAILED, UNKNOWN, INVALID -> firstSighting(write).map(seen -> unacknowledged(write));
    };
  }

  private Collection<List<Step>> optional() {
    return writes.stream()
        .filter(write -> !write.hasSucceeded() && write.exchange().outcome().mayHaveEffect())
        .filter(write -> firstSighting(write).isEmpty())
        .collect(groupingBy(Kind::of, mapping(this::unacknowledged, toList())))
        .values();
  }

  private static Step finding(Request request, LongPredicate revision) {
    return new Step(request, request.span(), revision, 0, Optional.empty());
  }

  private Step unacknowledged(ConsistentWrite write) {
    return changing(write, new Span(write.span().beginMicros(), Step.NEVER));
  }

  private Step changing(ConsistentWrite write, Span span) {
    LongPredicate condition = write.proposal().condition()::holdsAt;
    boolean isPut = write.proposal().hasValue();
    State after = isPut ? stateAfter(write) : State.EMPTY;
    LongPredicate guard = isPut ? condition : condition.and(it -> it != 0);
    return new Step(write, span, guard, after.revision(), Optional.of(before -> after));
  }

  /** A lease begins between the request and the first response that shows its value. */
  private State stateAfter(ConsistentWrite put) {
    Optional<Sighting> first = firstSighting(put);
    long revision = first.map(seen -> seen.version().revision()).orElse(State.UNSEEN);
    long leaseMicros = put.proposal().leaseSeconds() * 1_000_000L;
    if (leaseMicros == 0) return State.lasting(revision);
    return new State(
        revision,
        put.span().beginMicros() + leaseMicros - toleranceMicros,
        first.map(seen -> endMicros(seen) + leaseMicros + toleranceMicros).orElse(Step.NEVER));
  }

  private Optional<Sighting> firstSighting(ConsistentWrite write) {
    return sightings.stream()
        .filter(seen -> seen.isOf(write))
        .min(Comparator.comparingLong(Register::endMicros));
  }

  private static long endMicros(Sighting seen) {
    return seen.request().span().endMicros();
  }
}
