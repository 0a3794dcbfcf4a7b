package io.gramme.soak.check;

import io.gramme.soak.check.Violation.Type;
import io.gramme.soak.history.Entry.SessionStep;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Outcome;
import io.gramme.soak.history.SessionAction;
import java.util.List;
import java.util.stream.Stream;

/**
 * The rules for one session, which is stored once and does not expire in a run. It never returns
 * after its end, and only a logout ends it. In a consistent type, every response counts as
 * evidence. In other types, a read during a fault may be stale, so only the audits do (limit "Stale
 * reads").
 */
record SessionRules(Key key, List<SessionStep> steps) {

  /** The first violation of each type. */
  List<Violation> violations() {
    Stream<Violation> invalid =
        steps.stream()
            .filter(it -> it.exchange().outcome() == Outcome.INVALID)
            .map(it -> new Violation(Type.INVALID_RESPONSE, key, it.toString()));
    return Violation.firstOfEachType(Stream.concat(invalid, Stream.concat(returned(), lost())));
  }

  boolean isAudited() {
    return of(SessionAction.AUDIT).anyMatch(it -> it.hasSucceeded() || it.isAbsent());
  }

  /** Whether the session was renewed and ended, so that it could have returned. */
  boolean isRenewedAndEnded() {
    return of(SessionAction.RENEWAL).anyMatch(SessionStep::hasSucceeded)
        && of(SessionAction.LOGOUT).anyMatch(SessionStep::hasSucceeded);
  }

  private Stream<Violation> returned() {
    List<SessionStep> ends = steps.stream().filter(this::showsEnd).toList();
    return evidence()
        .filter(SessionStep::hasSucceeded)
        .flatMap(found ->
            ends.stream()
                .filter(end -> end.span().precedes(found.span()))
                .map(end -> violation(Type.RETURNED, found, "finds it after " + words(end))));
  }

  private Stream<Violation> lost() {
    return evidence()
        .filter(it -> it.isAbsent() && followsLogin(it) && !mayFollowLogout(it))
        .map(it -> violation(Type.LOST, it, "finds no session, without a logout"));
  }

  private Stream<SessionStep> evidence() {
    return steps.stream().filter(this::isEvidence);
  }

  private boolean isEvidence(SessionStep step) {
    return step.action() == SessionAction.AUDIT
        || isConsistent() && step.action() != SessionAction.LOGIN;
  }

  private boolean showsEnd(SessionStep step) {
    return step.action() == SessionAction.LOGOUT && step.hasSucceeded()
        || isConsistent() && step.isAbsent() && followsLogin(step);
  }

  private boolean followsLogin(SessionStep step) {
    return of(SessionAction.LOGIN)
        .anyMatch(it -> it.hasSucceeded() && it.span().precedes(step.span()));
  }

  /** Outside a consistent type, a delete that returns 404 can have written a tombstone. */
  private boolean mayFollowLogout(SessionStep step) {
    return of(SessionAction.LOGOUT)
        .filter(it -> it.exchange().outcome().mayHaveEffect() || !isConsistent() && it.isAbsent())
        .anyMatch(it -> !step.span().precedes(it.span()));
  }

  private boolean isConsistent() {
    return key.kind() == Key.Kind.CONSISTENT;
  }

  private Stream<SessionStep> of(SessionAction action) {
    return steps.stream().filter(it -> it.action() == action);
  }

  private Violation violation(Type type, SessionStep step, String fault) {
    return new Violation(type, key, words(step) + " " + fault);
  }

  private static String words(SessionStep step) {
    return step.action() + " " + Evidence.of(step.exchange());
  }
}
