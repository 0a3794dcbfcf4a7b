package io.gramme.api.access;

import io.gramme.api.access.Decision.Allowed;
import io.gramme.api.access.Decision.Reason;
import io.gramme.api.access.Decision.Refused;
import io.gramme.api.access.Requirement.Sender;
import io.gramme.cluster.access.AccessCatalog;
import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.access.Permission;
import io.gramme.cluster.access.SecurityLevels;
import io.gramme.cluster.access.User;
import io.gramme.cluster.tls.CertificateKind;
import io.gramme.service.security.Access;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Decides whether the sender of a request may send it, at any port. Thread-safe. */
public final class AccessCheck {

  private static final Refused NOT_ENCRYPTED =
      new Refused(Reason.NOT_ENCRYPTED, "the request needs an encrypted connection");

  /** The same for all causes, so that clients cannot find out which users exist. */
  private static final Refused UNKNOWN =
      new Refused(Reason.UNKNOWN, "the request needs the name and the secret of a user");

  private static final Refused NOT_UTF8 =
      new Refused(Reason.NOT_UTF8, "the name or the secret is not UTF-8; send both in UTF-8");

  private static final Refused BUSY =
      new Refused(Reason.BUSY, "overloaded: the node cannot check users now; try again");

  private static final Refused CLOSED =
      new Refused(
          Reason.CLOSED,
          "not ready: this node does not have the users and security levels of its ring, and"
              + " serves only the operator on its host; use another node");

  private final Access access;
  private final Supplier<NodeLevel> nodes;
  private final Predicate<String> isMember;
  private final AuditLog audit;

  /**
   * @param nodes the level of the nodes
   * @param isMember whether the node with an id is a member of the ring
   * @param audit receives all refusals
   */
  public AccessCheck(
      Access access, Supplier<NodeLevel> nodes, Predicate<String> isMember, AuditLog audit) {
    this.access = access;
    this.nodes = nodes;
    this.isMember = isMember;
    this.audit = audit;
  }

  /** Whether all clients may send all requests. Then no request needs a check. */
  public boolean isOff() {
    if (access.status() != Access.Status.KNOWN) return false;
    SecurityLevels levels = access.catalog().levels();
    audit.evaluates(levels.access() != AccessLevel.OFF);
    return levels.access() == AccessLevel.OFF
        && levels.clients() == ClientLevel.ACCEPT
        && nodes.get() == NodeLevel.OFF;
  }

  /** Whether only users may send requests. */
  public boolean isEnforced() {
    return access.catalog().levels().access() == AccessLevel.ENFORCE;
  }

  /**
   * Checks a request, and adds a refusal to the audit log. The stage is complete, except for a
   * password that the node has not seen lately.
   */
  public CompletionStage<Decision> check(Attempt attempt) {
    return check(attempt, true);
  }

  /**
   * Checks a request again while it waits. The audit log receives only a refusal that ends it, so
   * that one request is one entry.
   */
  public CompletionStage<Decision> checkAgain(Attempt attempt) {
    return check(attempt, false);
  }

  private CompletionStage<Decision> check(Attempt attempt, boolean isFirst) {
    // The status is read first: the levels are published before it.
    Access.Status status = access.status();
    AccessCatalog catalog = access.catalog();
    SecurityLevels levels = catalog.levels();
    Requirement needs = attempt.needs();
    if (needs.sender() == Sender.ANYONE) return decided(Decision.UNCHECKED);
    if (new ClosedNode(status, nodes.get()).requiresProof(attempt)) return checkProof(attempt);
    boolean isEnforced = levels.access() == AccessLevel.ENFORCE;
    // A node without a certificate has no key to protect.
    boolean isForKey = needs.sender() == Sender.OPERATOR && nodes.get() != NodeLevel.OFF;
    if (!attempt.peer().isEncrypted()
        && (isEnforced || isForKey || levels.clients() == ClientLevel.REQUIRE)) {
      audit.refused(attempt, Caller.Unknown.NAMELESS, Reason.NOT_ENCRYPTED, true);
      return decided(NOT_ENCRYPTED);
    }
    boolean isBinding =
        isEnforced || isForKey || nodes.get() == NodeLevel.REQUIRE && needs.isOnlyForNodes();
    boolean isAudited = isFirst && levels.access() != AccessLevel.OFF;
    if (!isBinding && !isAudited) return decided(Decision.UNCHECKED);
    return callerOf(attempt).thenApply(caller -> decide(catalog, caller, attempt, isBinding));
  }

  private Decision decide(
      AccessCatalog catalog, Caller caller, Attempt attempt, boolean isBinding) {
    Optional<Refused> refusal = refusal(catalog, caller, attempt);
    if (refusal.isPresent() && refusal.get() != BUSY)
      audit.refused(attempt, caller, refusal.get().reason(), isBinding);
    return isBinding && refusal.isPresent()
        ? refusal.get()
        : new Allowed(caller, !isBinding || mayObserve(catalog, caller), isBinding);
  }

  /** Accepts only a node with its certificate, and the operator. */
  private CompletionStage<Decision> checkProof(Attempt attempt) {
    if (!attempt.peer().isEncrypted() && nodes.get() != NodeLevel.OFF) return decided(CLOSED);
    return callerOf(attempt)
        .thenApply(caller -> {
          boolean isProven =
              caller instanceof Caller.OfNode
                  || caller instanceof Caller.Known known && isOperator(known.user());
          if (!isProven) return CLOSED;
          Optional<Refused> refusal = refusal(access.catalog(), caller, attempt);
          return refusal.isPresent() ? refusal.get() : new Allowed(caller, true, false);
        });
  }

  /** Whether a sender has a permission. The audit log receives nothing. */
  public boolean allows(Caller caller, Permission permission, GrantScope on) {
    return caller instanceof Caller.Known known
        && access.catalog().allows(known.user(), permission, on);
  }

  /**
   * Adds a part of a request that lacked a permission to the audit log. It is for needs that are
   * known only after the request has run.
   *
   * @param isBinding whether that part was refused; false at the level {@code watch}
   */
  public void auditForbidden(Attempt part, Caller caller, boolean isBinding) {
    audit.refused(part, caller, Reason.FORBIDDEN, isBinding);
  }

  private static boolean mayObserve(AccessCatalog catalog, Caller caller) {
    return caller instanceof Caller.Known known
        && catalog.allows(known.user(), Permission.OBSERVE, GrantScope.ANY);
  }

  private static CompletionStage<Decision> decided(Decision decision) {
    return CompletableFuture.completedStage(decision);
  }

  /**
   * Finds the sender. The certificate of a user is sufficient. With credentials too, both must name
   * the same user.
   */
  private CompletionStage<Caller> callerOf(Attempt attempt) {
    Peer peer = attempt.peer();
    Optional<String> node = peer.certificate().flatMap(CertificateKind.NODE::nameIn);
    if (node.isPresent() && attempt.needs().isForNodes())
      return CompletableFuture.completedStage(new Caller.OfNode(node.get()));
    Credentials credentials = attempt.credentials();
    if (credentials instanceof Credentials.None && node.filter(this::actsAsOperator).isPresent())
      return CompletableFuture.completedStage(
          new Caller.Known(User.OPERATOR, Caller.Proof.CERTIFICATE));
    Optional<String> certified = peer.certificate().flatMap(CertificateKind.USER::nameIn);
    if (certified.isPresent()) {
      String name = certified.get();
      boolean isSame =
          credentials instanceof Credentials.None
              || credentials instanceof Credentials.Given given && given.name().equals(name);
      return CompletableFuture.completedStage(
          isSame
              ? caller(name, access.certified(name, peer.address()), Caller.Proof.CERTIFICATE)
              : unknown(name));
    }
    if (!(credentials instanceof Credentials.Given given))
      return CompletableFuture.completedStage(Caller.Unknown.NAMELESS);
    return access
        .identify(given.name(), given.secret(), peer.address())
        .thenApply(found -> caller(given.name(), found, Caller.Proof.SECRET));
  }

  /** The command line on a member's host presents its certificate. */
  private boolean actsAsOperator(String node) {
    return access.status() == Access.Status.NO_RING || isMember.test(node);
  }

  private static boolean isOperator(User user) {
    return user.name().equals(User.OPERATOR.name());
  }

  private Caller caller(String name, Access.Identification found, Caller.Proof proof) {
    if (found instanceof Access.Accepted accepted) {
      User user = accepted.user();
      boolean hasSecretOfHost = isOperator(user) && proof == Caller.Proof.SECRET;
      return new Caller.Known(user, hasSecretOfHost ? Caller.Proof.OPERATOR : proof);
    }
    return found instanceof Access.Unavailable ? new Caller.Unchecked() : unknown(name);
  }

  private Caller unknown(String name) {
    return new Caller.Unknown(access.catalog().user(name).map(User::name).orElse(""));
  }

  /** Empty if the caller may send the request. */
  private Optional<Refused> refusal(AccessCatalog catalog, Caller caller, Attempt attempt) {
    Requirement needs = attempt.needs();
    if (caller instanceof Caller.Unchecked) return Optional.of(BUSY);
    if (caller instanceof Caller.Unknown)
      return Optional.of(attempt.credentials() instanceof Credentials.NotUtf8 ? NOT_UTF8 : UNKNOWN);
    if (caller instanceof Caller.OfNode node)
      return needs.sender() == Sender.NODE || isMember.test(node.id())
          ? Optional.empty()
          : Optional.of(forbidden("node " + node.id() + " is not a member of the ring"));
    User user = ((Caller.Known) caller).user();
    if (needs.isOnlyForNodes())
      return Optional.of(forbidden("only nodes with a certificate may send this request"));
    if (needs.sender() == Sender.OPERATOR && !isOperator(user))
      return Optional.of(
          forbidden("only the operator may send this request: run the command on a member's host"));
    for (Permission permission : needs.permissions())
      if (!catalog.allows(user, permission, needs.on()))
        return Optional.of(
            forbidden(
                "User '"
                    + user.name()
                    + "' does not have '"
                    + permission.riakName()
                    + "' on "
                    + needs.on()));
    return Optional.empty();
  }

  private static Refused forbidden(String reason) {
    return new Refused(Reason.FORBIDDEN, "Permission denied: " + reason);
  }
}
