package io.gramme.service.security;

import io.gramme.cluster.tls.JoinToken;
import io.gramme.cluster.tls.NodeTls;
import io.gramme.cluster.tls.RingKeys;
import io.gramme.cluster.tls.RingSigner;
import io.gramme.documents.EnrolmentRequest;
import io.gramme.service.AdminResult;
import io.gramme.service.NodeView;
import io.gramme.service.ring.RingAdmin;
import io.gramme.service.status.Admin;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Passes each command to {@link TokenExchange} or {@link Rotation}, if the node has a ring key. */
public final class RingKeyService implements RingKeyAdmin {

  /** The service of a node without a certificate. */
  public static final RingKeyAdmin WITHOUT_CERTIFICATE =
      new RingKeyService(Optional.empty(), Optional.empty());

  private static final String NO_CERTIFICATE =
      "this node has no certificate and no ring key, because it is open or on loopback. To enrol"
          + " it, stop it, and start it with --join TOKEN";
  private static final String OWN_CA =
      "this node has the certificate of your own CA in gramme.tls.dir, so it has no ring key and"
          + " needs no token";

  private record Parts(RingSigner signer, TokenExchange tokens, Rotation rotation) {}

  private final Optional<NodeTls> tls;
  private final Optional<Parts> parts;

  private RingKeyService(Optional<NodeTls> tls, Optional<Parts> parts) {
    this.tls = tls;
    this.parts = parts;
  }

  /**
   * @param blocking for the disk and for signatures
   */
  public static RingKeyAdmin of(
      NodeView view, Admin admin, RingAdmin ring, KeyClient client, Executor blocking) {
    if (view.tls().isEmpty()) return WITHOUT_CERTIFICATE;
    NodeTls tls = view.tls().get();
    Function<RingSigner, Parts> parts =
        signer ->
            new Parts(
                signer,
                new TokenExchange(view, admin, ring, client, signer, blocking),
                new Rotation(admin, tls, client, signer, blocking));
    return new RingKeyService(view.tls(), tls.certificates().signer().map(parts));
  }

  @Override
  public AdminResult authorities() {
    return tls.<AdminResult>map(it -> new AdminResult.Done(it.certificates().trusted()))
        .orElseGet(() ->
            AdminResult.refused(
                "this node has no certificate, so its clients use http and need no CA"));
  }

  @Override
  public AdminResult keys() {
    return now(it -> new AdminResult.Done(it.signer().keys().document()));
  }

  @Override
  public AdminResult token() {
    return now(it -> it.tokens().create());
  }

  @Override
  public AdminResult enrolled() {
    return parts
        .map(it -> it.tokens().enrolled())
        .orElseGet(() ->
            AdminResult.refused(
                "no node can enrol at this one, because it has no ring key. Name the nodes:"
                    + " create HOST:PORT..."));
  }

  @Override
  public CompletionStage<AdminResult> join(JoinToken token) {
    return later(it -> it.tokens().join(token));
  }

  @Override
  public AdminResult enrol(EnrolmentRequest request) {
    return now(it -> it.tokens().enrol(request));
  }

  @Override
  public CompletionStage<AdminResult> rotate() {
    return later(it -> it.rotation().begin());
  }

  @Override
  public CompletionStage<AdminResult> finishRotation() {
    return later(it -> it.rotation().finish());
  }

  @Override
  public CompletionStage<AdminResult> adopt(RingKeys keys) {
    return later(it -> it.rotation().adopt(keys));
  }

  private AdminResult now(Function<Parts, AdminResult> command) {
    return parts.map(command).orElseGet(this::withoutKey);
  }

  private CompletionStage<AdminResult> later(
      Function<Parts, CompletionStage<AdminResult>> command) {
    return parts.map(command).orElseGet(() -> CompletableFuture.completedStage(withoutKey()));
  }

  private AdminResult withoutKey() {
    return AdminResult.refused(tls.isPresent() ? OWN_CA : NO_CERTIFICATE);
  }
}
