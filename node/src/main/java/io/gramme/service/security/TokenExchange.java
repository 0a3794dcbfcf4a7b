package io.gramme.service.security;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.cluster.tls.JoinToken;
import io.gramme.cluster.tls.NodeTls;
import io.gramme.cluster.tls.RingKeys;
import io.gramme.cluster.tls.RingSigner;
import io.gramme.core.model.Endpoint;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingIdentity;
import io.gramme.documents.Enrolled;
import io.gramme.documents.EnrolledNodes;
import io.gramme.documents.EnrolmentRequest;
import io.gramme.documents.NewToken;
import io.gramme.documents.NodeSelf;
import io.gramme.documents.overview.Installation;
import io.gramme.service.AdminResult;
import io.gramme.service.NodeView;
import io.gramme.service.ring.RingAdmin;
import io.gramme.service.status.Admin;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Both sides of an enrolment, in which a node receives the ring keys for a token. Thread-safe. */
final class TokenExchange {

  private static final Logger LOG = LoggerFactory.getLogger(TokenExchange.class);
  private static final int MAX_ENROLLED = 1_024;
  private static final AdminResult STARTING =
      new AdminResult.NoAnswer("the journal of the node, which is starting,");

  private final NodeView view;
  private final Admin admin;
  private final RingAdmin ring;
  private final KeyClient client;
  private final RingSigner signer;
  private final Executor blocking;

  /** The ids by address, so that a node that returns with an empty disk counts once. */
  private final Map<String, String> enrolled = new ConcurrentHashMap<>();

  TokenExchange(
      NodeView view,
      Admin admin,
      RingAdmin ring,
      KeyClient client,
      RingSigner signer,
      Executor blocking) {
    this.view = view;
    this.admin = admin;
    this.ring = ring;
    this.client = client;
    this.signer = signer;
    this.blocking = blocking;
  }

  AdminResult create() {
    if (!view.isStateRead()) return STARTING;
    Endpoint address = new Endpoint(admin.self().identity().http());
    JoinToken token = JoinToken.create(signer.keys().signing(), address, Instant.now());
    return new AdminResult.Done(
        new NewToken(
            token.text(),
            Instant.ofEpochSecond(token.expirySeconds()).toString(),
            view.state().ring().map(it -> it.participants().size()).orElse(0),
            signer.isNew() && tls().reportingPeers() == 0));
  }

  AdminResult enrolled() {
    if (!view.isStateRead()) return STARTING;
    NodeSelf self = admin.self();
    if (self.newRingReplicas().isEmpty())
      return AdminResult.refused("node " + self.id() + " is in a ring already");
    List<EnrolledNodes.Node> nodes = new ArrayList<>();
    nodes.add(new EnrolledNodes.Node(self.id(), self.identity().http()));
    enrolled.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .forEach(it -> nodes.add(new EnrolledNodes.Node(it.getValue(), it.getKey())));
    return new AdminResult.Done(new EnrolledNodes(nodes, self.newRingReplicas().get()));
  }

  /** Strangers reach this method, so it checks the token before it says anything else. */
  AdminResult enrol(EnrolmentRequest request) {
    RingKeys keys = signer.keys();
    Optional<String> invalid = JoinToken.parse(request.token()).objection(keys, Instant.now());
    if (invalid.isPresent())
      return AdminResult.refused(
          invalid.get() + ". Create a new one on a member's host: " + command("token"));
    if (!view.isStateRead()) return STARTING;
    NodeId node = new NodeId(request.node());
    Endpoint address = new Endpoint(request.http());
    Optional<String> objection = objection(request, address);
    if (objection.isPresent()) return AdminResult.refused(objection.get());
    boolean hasRing = !view.state().isBlank();
    if (!hasRing) enrolled.put(address.value(), node.value());
    LOG.info("Node {} at {} has received the ring key for a token", node, address);
    return new AdminResult.Done(new Enrolled(keys.document(), hasRing));
  }

  private Optional<String> objection(EnrolmentRequest request, Endpoint address) {
    NodeSelf self = admin.self();
    if (address.value().equals(self.identity().http()))
      return Optional.of("the token is from this node itself: use it on the other hosts");
    if (request.node().equals(self.id()))
      return Optional.of(
          "the node of the token is also "
              + self.id()
              + ": set a different gramme.node.id for each");
    RingIdentity own = view.state().identity();
    RingIdentity other =
        new RingIdentity(
            request.ringRoot().map(RingId::new).orElse(RingId.NONE),
            request.ringFounders().orElse(""));
    if (!other.isNone() && (own.isNone() || own.excludes(other)))
      return Optional.of(
          "node %s belongs to another ring than the node of the token, %s. Use a token of its own ring, or start it with an empty data directory"
              .formatted(request.node(), self.id()));
    return enrolled.size() < MAX_ENROLLED
        ? Optional.empty()
        : Optional.of(MAX_ENROLLED + " nodes have enrolled here: create the ring first");
  }

  CompletionStage<AdminResult> join(JoinToken token) {
    if (!view.isStateRead()) return completedStage(STARTING);
    Optional<String> objection = objectionToOtherKey(token);
    if (objection.isPresent()) return completedStage(AdminResult.refused(objection.get()));
    NodeSelf self = admin.self();
    var request =
        new EnrolmentRequest(
            token.text(), self.id(), self.identity().http(), self.ringRoot(), self.ringFounders());
    return client
        .enrol(token, request)
        .thenComposeAsync(
            result ->
                result instanceof AdminResult.Done done
                    ? onEnrolled(token.address(), (Enrolled) done.document())
                    : completedStage(result),
            blocking);
  }

  /** A restored member has a new key, and its token must not cut a running member off. */
  private Optional<String> objectionToOtherKey(JoinToken token) {
    if (token.names(signer.keys())) return Optional.empty();
    if (signer.isSupplied())
      return Optional.of(
          "the token belongs to another ring key than that in gramme.tls.ring-key-file");
    boolean isInUse =
        view.membershipStatus().mayServe() && tls().reportingPeers() > 0 && tls().fault().isEmpty();
    return isInUse
        ? Optional.of(
            "the token belongs to another ring key than the one with which this member reaches its"
                + " peers. Create a token here, and use it at the other node")
        : Optional.empty();
  }

  private CompletionStage<AdminResult> onEnrolled(Endpoint seed, Enrolled response) {
    try {
      RingKeys keys = RingKeys.of(response.keys());
      if (!keys.signing().equals(signer.keys().signing())) enrolled.clear();
      if (!signer.isSupplied()) signer.replace(keys);
    } catch (IOException e) {
      return completedStage(AdminResult.refused("this node cannot store the ring key: " + e));
    }
    String id = admin.self().id();
    if (!response.hasRing())
      return completedStage(
          AdminResult.done(
              id + " is enrolled. Next, on the host of " + seed + ": " + command("create")));
    // A member needs the seed only if its peers have moved, and refuses otherwise. They can also
    // give an empty node its ring first.
    return ring.join(seed)
        .thenCompose(result ->
            isMember() && !(result instanceof AdminResult.Done)
                ? completedStage(AdminResult.done(id + " has the key of its ring."))
                : completedStage(result));
  }

  private boolean isMember() {
    return !view.state().isBlank()
        && view.membershipStatus().kind() != MembershipStatus.Kind.NOT_A_MEMBER;
  }

  private NodeTls tls() {
    return view.tls().orElseThrow();
  }

  private static String command(String words) {
    return Installation.PROGRAM + " " + words;
  }
}
