package io.gramme.redis.session;

import io.gramme.api.PortServices;
import io.gramme.api.access.AccessCheck;
import io.gramme.api.access.Attempt;
import io.gramme.api.access.Credentials;
import io.gramme.api.access.Decision;
import io.gramme.api.access.Peer;
import io.gramme.api.access.Requirement;
import io.gramme.api.metrics.Operation;
import io.gramme.api.metrics.RequestMetrics;
import io.gramme.api.metrics.RequestOutcome;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.Permission;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.documents.RestoreMark;
import io.gramme.documents.overview.Installation;
import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.command.CommandException;
import io.gramme.redis.keys.Database;
import io.gramme.redis.keys.Failures;
import io.gramme.redis.keys.KeyQueues;
import io.gramme.redis.resp.Reply;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;

/**
 * One request of a client, with the access check and the metrics of all ports.
 *
 * @param memory sets the size of what the request holds for its reply, and returns whether there is
 *     room
 * @param isAbandoned whether the client has gone without an orderly close
 */
public record Call(
    PortServices services,
    KeyQueues queues,
    Peer peer,
    Session session,
    LongPredicate memory,
    BooleanSupplier isAbandoned) {

  /** Checks the sender. The stage is complete, except for a password that was not used lately. */
  public CompletionStage<Decision> check(Request request) {
    if (!peer.isEncrypted()) services.shared().plain().add(peer.address(), System.nanoTime());
    if (request.isOpen()) return CompletableFuture.completedFuture(Decision.UNCHECKED);
    // Read before the check: a node that becomes complete in between gets stricter levels.
    boolean isReady = request.needs().isEmpty() || services.admin().isComplete();
    return check(request.name(), session.credentials, request.needs())
        .thenApply(decision -> {
          if (decision instanceof Decision.Refused) return decision;
          if (!isReady) return notReady("this node is not a member of a ring yet");
          return !request.needs().isEmpty() && services.buckets().restoreMark().closesRing()
              ? notReady(RestoreMark.CLOSED)
              : decision;
        });
  }

  private static Decision notReady(String reason) {
    return new Decision.Refused(Decision.Reason.CLOSED, "not ready: " + reason);
  }

  /** No command changes the ring, so for a closed node all are reads. */
  CompletionStage<Decision> check(String name, Credentials credentials, Set<Permission> needs) {
    AccessCheck access = services.shared().access();
    if (access.isOff()) return CompletableFuture.completedFuture(Decision.UNCHECKED);
    Requirement requirement =
        needs.isEmpty()
            ? Requirement.ANY_USER
            : Requirement.of(scope(), needs.toArray(Permission[]::new));
    return access.check(
        new Attempt(peer, credentials, "redis " + name, requirement, Attempt.Kind.READ));
  }

  /** Begins a checked request, on the thread of the connection. An error fails an open block. */
  public CompletionStage<Reply> begin(Request request, Decision decision) {
    try {
      if (decision instanceof Decision.Refused refused) throw error(refused);
      if (!request.isOpen()) session.caller = ((Decision.Allowed) decision).caller();
      return request.work().begin(this);
    } catch (CommandException e) {
      session.onRejected(request.name(), e.reply());
      return CompletableFuture.completedFuture(e.reply());
    }
  }

  static CommandException error(Decision.Refused refused) {
    return new CommandException(
        switch (refused.reason()) {
          case NOT_ENCRYPTED -> "NOAUTH " + refused.sentence() + "; use rediss://";
          case UNKNOWN, NOT_UTF8 -> "NOAUTH Authentication required.";
          case FORBIDDEN -> "NOPERM " + refused.sentence();
          case BUSY, CLOSED -> Failures.tryAgain(refused.sentence()).text();
        });
  }

  /** Work on a database. */
  @FunctionalInterface
  interface DataWork {
    CompletionStage<Reply> begin(Database database) throws CommandException;
  }

  /** Runs work on the selected database, and counts it by the permissions that it needs. */
  CompletionStage<Reply> onDatabase(Set<Permission> needs, DataWork work) throws CommandException {
    Database database = database();
    RequestMetrics.Measurement measurement =
        services.metrics().requests().begin(operation(needs), Database.TYPE);
    return work.begin(database)
        .whenComplete((reply, failure) ->
            measurement.end(failure == null ? outcome(reply) : RequestOutcome.FAILED));
  }

  /** The selected database. */
  Database database() throws CommandException {
    requireType();
    Grants grants = new Grants(services.shared().access(), peer, session.caller, scope());
    return new Database(
        services,
        queues,
        Database.bucketOf(session.database),
        session.requester(peer.address()),
        grants.permitted(),
        grants::auditCalls,
        memory,
        isAbandoned,
        session.order);
  }

  private void requireType() throws CommandException {
    Optional<BucketProperties> type = services.buckets().ofType(Database.TYPE);
    if (type.isEmpty())
      throw CommandException.refused(
          Reason.RING,
          "the bucket type redis does not exist; create it with: "
              + Installation.PROGRAM
              + " types create redis gramme_consistent=true");
    if (!type.get().isConsistent())
      throw CommandException.refused(
          Reason.RING,
          "the bucket type redis was created without gramme_consistent=true, which this port needs");
  }

  private GrantScope scope() {
    return GrantScope.of(Database.bucketOf(session.database));
  }

  private static Operation operation(Set<Permission> needs) {
    if (needs.contains(Permission.PUT)) return Operation.PUT;
    if (needs.contains(Permission.DELETE)) return Operation.DELETE;
    return needs.contains(Permission.INDEX) ? Operation.INDEX : Operation.GET;
  }

  private static RequestOutcome outcome(Reply reply) {
    if (Failures.isUnavailable(reply)) return RequestOutcome.UNAVAILABLE;
    if (reply instanceof Reply.Failure) return RequestOutcome.REFUSED;
    return reply instanceof Reply.Nil ? RequestOutcome.ABSENT : RequestOutcome.DONE;
  }
}
