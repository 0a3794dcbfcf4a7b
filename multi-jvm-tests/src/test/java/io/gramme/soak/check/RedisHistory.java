package io.gramme.soak.check;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.gramme.soak.check.Step.State;
import io.gramme.soak.check.Violation.Type;
import io.gramme.soak.history.Entry.RedisRequest;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Outcome;
import io.gramme.soak.history.RedisCommand;
import io.gramme.soak.history.Span;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * All commands for one key of the Redis port, as steps of a register. The port shows no revisions,
 * so the value takes their place in the state. No fault of a run excuses a result.
 */
final class RedisHistory {

  private final Key key;
  private final List<RedisRequest> requests;
  private final Linearization.Result order;

  RedisHistory(Key key, List<RedisRequest> requests) {
    this.key = key;
    this.requests = requests;
    List<Step> required =
        requests.stream().filter(RedisRequest::hasSucceeded).map(RedisHistory::answered).toList();
    order = Linearization.search(required, optional());
  }

  List<Violation> violations() {
    return Violation.firstOfEachType(
        Stream.concat(
            requests.stream()
                .filter(it -> it.exchange().outcome() == Outcome.INVALID)
                .map(it -> new Violation(Type.INVALID_RESPONSE, key, it.toString())),
            ofOrder().stream()));
  }

  /** Whether a read has followed all other commands. */
  boolean isAudited() {
    RedisRequest last = requests.get(requests.size() - 1);
    return last.hasSucceeded() && last.command().verb() == RedisCommand.Verb.GET;
  }

  boolean isUndecided() {
    return order instanceof Linearization.Undecided;
  }

  private Optional<Violation> ofOrder() {
    if (!(order instanceof Linearization.Stuck stuck)) return Optional.empty();
    String evidence =
        "no order explains %s; the longest one ends with the value %d"
            .formatted(Evidence.of(stuck.step().request()), stuck.state().revision());
    return Optional.of(new Violation(Type.NOT_LINEARIZABLE, key, evidence));
  }

  private Collection<List<Step>> optional() {
    return requests.stream()
        .filter(it -> !it.hasSucceeded() && it.exchange().outcome().mayHaveEffect())
        .filter(it -> it.command().verb() != RedisCommand.Verb.GET)
        .collect(groupingBy(RedisRequest::command, mapping(RedisHistory::unanswered, toList())))
        .values();
  }

  private static Step answered(RedisRequest request) {
    RedisCommand command = request.command();
    boolean hasChanged = request.result() != 0 && command.verb() != RedisCommand.Verb.GET;
    return new Step(
        request,
        request.span(),
        value -> result(command, value) == request.result(),
        0,
        hasChanged ? Optional.of(effect(command, request.span())) : Optional.empty());
  }

  private static Step unanswered(RedisRequest request) {
    Span open = new Span(request.span().beginMicros(), Step.NEVER);
    LongPredicate changes = value -> result(request.command(), value) != 0;
    return new Step(request, open, changes, 0, Optional.of(effect(request.command(), open)));
  }

  /** The result of a command that finds a value, or 0 for none. */
  private static long result(RedisCommand command, long value) {
    return switch (command.verb()) {
      case GET -> value;
      case SET -> 1;
      case LOCK -> value == 0 ? 1 : 0;
      case UNLOCK -> value != 0 && value == command.value() ? 1 : 0;
      case EXPIRE, DEL -> value != 0 ? 1 : 0;
      case INCR -> value + 1;
    };
  }

  private static UnaryOperator<State> effect(RedisCommand command, Span span) {
    return state ->
        switch (command.verb()) {
          case GET -> state;
          case SET -> State.lasting(command.value());
          case LOCK -> expiring(command.value(), command, span);
          case EXPIRE -> expiring(state.revision(), command, span);
          case UNLOCK, DEL -> State.EMPTY;
          case INCR ->
              new State(state.revision() + 1, state.earliestEndMicros(), state.latestEndMicros());
        };
  }

  private static State expiring(long value, RedisCommand command, Span span) {
    long lifetime = command.lifetimeMillis() * 1_000L;
    long tolerance = ConsistentHistory.LEASE_TOLERANCE_MICROS;
    return new State(
        value,
        span.beginMicros() + lifetime - tolerance,
        span.endMicros() == Step.NEVER ? Step.NEVER : span.endMicros() + lifetime + tolerance);
  }
}
