package io.gramme.api.access;

import io.gramme.access.AccessCatalog;
import io.gramme.access.AccessLevel;
import io.gramme.access.ClientLevel;
import io.gramme.access.GrantScope;
import io.gramme.access.NodeLevel;
import io.gramme.access.Permission;
import io.gramme.access.SecurityLevels;
import io.gramme.access.User;
import io.gramme.api.access.Requirement.Sender;
import io.gramme.http.exchange.Client;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.route.RouteTable;
import io.gramme.service.security.Access;
import io.gramme.tls.CertificateKind;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Decides whether the sender of a request may send it. Status and text are those of Riak: 426 for a
 * plain connection, 401 for missing or wrong credentials, 403 for a missing permission.
 * Thread-safe.
 */
public final class AccessCheck {

  private static final Response NOT_ENCRYPTED =
      Response.text(
              426,
              "Security is enabled and Riak does not accept credentials over HTTP. Try HTTPS"
                  + " instead.")
          .with("Upgrade", "TLS/1.2");

  /** The same for all causes, so that clients cannot find out which users exist. */
  private static final Response UNKNOWN =
      Response.text(401, "the request needs the name and the secret of a user\n")
          .with("WWW-Authenticate", "Basic realm=\"Riak\"");

  private static final Response NOT_UTF8 =
      Response.text(401, "the name or the secret is not UTF-8; send both in UTF-8\n")
          .with("WWW-Authenticate", "Basic realm=\"Riak\", charset=\"UTF-8\"");

  private static final Response BUSY =
      Response.text(503, "overloaded: the node cannot check users now; try again\n")
          .with("Retry-After", "1");

  private static final Response CLOSED =
      Response.text(
              503,
              "not ready: this node does not have the users and security levels of its ring, and"
                  + " serves only the operator on its host; use another node\n")
          .with("Retry-After", "1");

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

  /**
   * The result of a check.
   *
   * @param request the request, whose client now has an identity
   * @param refusal the response if the request is rejected
   */
  public record Result(Request request, Optional<Response> refusal) {}

  /** Whether all clients may send all requests. Then no request needs a check. */
  public boolean isOff() {
    if (access.status() != Access.Status.KNOWN) return false;
    SecurityLevels levels = access.catalog().levels();
    audit.evaluates(levels.access() != AccessLevel.OFF);
    return levels.access() == AccessLevel.OFF
        && levels.clients() == ClientLevel.ACCEPT
        && nodes.get() != NodeLevel.REQUIRE;
  }

  /**
   * Checks a request before its body is read. The stage is complete, except for a password that the
   * node has not seen lately.
   */
  public CompletionStage<Result> check(Request head) {
    // The status is read first: the levels are published before it.
    Access.Status status = access.status();
    AccessCatalog catalog = access.catalog();
    SecurityLevels levels = catalog.levels();
    Optional<Requirement> entry = RouteTable.needs(head);
    Requirement needs = entry.orElse(Requirement.ANY_USER);
    if (needs.sender() == Sender.ANYONE) return allowed(head);
    if (new ClosedNode(status, nodes.get()).requiresProof(head, needs))
      return checkProof(head, needs);
    boolean isEnforced = levels.access() == AccessLevel.ENFORCE;
    Peer peer = head.client().peer();
    if (!peer.isEncrypted() && (isEnforced || levels.clients() == ClientLevel.REQUIRE)) {
      audit.refused(head, peer, new Caller.Unknown(""), needs, NOT_ENCRYPTED.status(), true);
      return CompletableFuture.completedStage(new Result(head, Optional.of(NOT_ENCRYPTED)));
    }
    boolean isBinding = isEnforced || nodes.get() == NodeLevel.REQUIRE && needs.isOnlyForNodes();
    if (!isBinding && levels.access() == AccessLevel.OFF) return allowed(head);
    return callerOf(head, peer, needs)
        .thenApply(
            caller -> {
              Optional<Response> refusal = refusal(catalog, caller, head, needs);
              if (refusal.isPresent() && refusal.get() != BUSY)
                audit.refused(head, peer, caller, needs, refusal.get().status(), isBinding);
              if (refusal.isEmpty() && entry.isEmpty())
                refusal = Optional.of(Response.noSuchResource());
              boolean isObserver = !isBinding || mayObserve(catalog, caller);
              Client client = new Caller.Identified(head.client(), caller, isObserver);
              return new Result(
                  head.with(head.body(), client), isBinding ? refusal : Optional.empty());
            });
  }

  /** Accepts only a node with its certificate, and the operator with the secret of this start. */
  private CompletionStage<Result> checkProof(Request head, Requirement needs) {
    Peer peer = head.client().peer();
    if (!peer.isEncrypted() && nodes.get() != NodeLevel.OFF)
      return CompletableFuture.completedStage(new Result(head, Optional.of(CLOSED)));
    return callerOf(head, peer, needs)
        .thenApply(
            caller -> {
              boolean isProven =
                  caller instanceof Caller.OfNode
                      || caller instanceof Caller.Known known
                          && known.proof() == Caller.Proof.OPERATOR;
              Client client = new Caller.Identified(head.client(), caller, isProven);
              return new Result(
                  head.with(head.body(), client),
                  isProven ? refusal(access.catalog(), caller, head, needs) : Optional.of(CLOSED));
            });
  }

  private static boolean mayObserve(AccessCatalog catalog, Caller caller) {
    return caller instanceof Caller.Known known
        && catalog.allows(known.user(), Permission.OBSERVE, GrantScope.ANY);
  }

  private static CompletionStage<Result> allowed(Request head) {
    return CompletableFuture.completedStage(new Result(head, Optional.empty()));
  }

  /**
   * Finds the sender. The certificate of a user is sufficient. With credentials too, both must name
   * the same user.
   */
  private CompletionStage<Caller> callerOf(Request head, Peer peer, Requirement needs) {
    Optional<String> node = peer.certificate().flatMap(CertificateKind.NODE::nameIn);
    if (node.isPresent() && needs.isForNodes())
      return CompletableFuture.completedStage(new Caller.OfNode(node.get()));
    Optional<Credentials> credentials = Credentials.of(head);
    Optional<String> certified = peer.certificate().flatMap(CertificateKind.USER::nameIn);
    if (certified.isPresent()) {
      String name = certified.get();
      boolean isOther =
          head.header(Credentials.HEADER).isPresent()
              && credentials.filter(it -> it.name().equals(name)).isEmpty();
      return CompletableFuture.completedStage(
          isOther
              ? unknown(name)
              : caller(name, access.certified(name, peer.address()), Caller.Proof.CERTIFICATE));
    }
    if (credentials.isEmpty()) return CompletableFuture.completedStage(new Caller.Unknown(""));
    String name = credentials.get().name();
    return access
        .identify(name, credentials.get().secret(), peer.address())
        .thenApply(found -> caller(name, found, Caller.Proof.SECRET));
  }

  private Caller caller(String name, Access.Identification found, Caller.Proof proof) {
    if (found instanceof Access.Accepted accepted) {
      User user = accepted.user();
      return new Caller.Known(
          user, user.name().equals(User.OPERATOR.name()) ? Caller.Proof.OPERATOR : proof);
    }
    return found instanceof Access.Unavailable ? new Caller.Unchecked() : unknown(name);
  }

  private Caller unknown(String name) {
    return new Caller.Unknown(access.catalog().user(name).map(User::name).orElse(""));
  }

  /** The response to a caller that may not send the request. */
  private Optional<Response> refusal(
      AccessCatalog catalog, Caller caller, Request head, Requirement needs) {
    if (caller instanceof Caller.Unchecked) return Optional.of(BUSY);
    if (caller instanceof Caller.Unknown)
      return Optional.of(Credentials.isNotUtf8(head) ? NOT_UTF8 : UNKNOWN);
    if (caller instanceof Caller.OfNode node)
      return needs.sender() == Sender.NODE || isMember.test(node.id())
          ? Optional.empty()
          : Optional.of(forbidden("node " + node.id() + " is not a member of the ring"));
    User user = ((Caller.Known) caller).user();
    if (needs.isOnlyForNodes())
      return Optional.of(forbidden("only nodes with a certificate may send this request"));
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

  private static Response forbidden(String reason) {
    return Response.text(403, "Permission denied: " + reason + "\n");
  }
}
