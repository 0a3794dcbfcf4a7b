package io.gramme.http.admin;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.gramme.api.access.Peer;
import io.gramme.api.limits.Limits;
import io.gramme.cluster.tls.JoinToken;
import io.gramme.cluster.tls.RefusalLog;
import io.gramme.cluster.tls.RingKeys;
import io.gramme.documents.EnrolmentRequest;
import io.gramme.documents.SecretKeys;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.service.AdminResult;
import io.gramme.service.security.RingKeyAdmin;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/** The ring key: its CA, tokens, enrolment and rotation. Thread-safe. */
public final class RingKeyResource {

  /** The limit of the body of an enrolment. */
  public static final int MAX_ENROLMENT_BYTES = 4_096;

  /** Each address has a limit of its own, so that a stranger cannot keep other nodes out. */
  private static final int MAX_ENROLMENTS = 20;

  private static final Duration PERIOD = Duration.ofSeconds(10);
  private static final int MAX_ADDRESSES = 10_000;

  private final RingKeyAdmin keys;
  private final OperatorRequests requests;
  private final RefusalLog refusals = new RefusalLog();
  private final Cache<InetAddress, AtomicInteger> enrolments =
      CacheBuilder.newBuilder().maximumSize(MAX_ADDRESSES).expireAfterWrite(PERIOD).build();

  public RingKeyResource(RingKeyAdmin keys, Limits limits) {
    this.keys = keys;
    this.requests = new OperatorRequests(limits);
  }

  /** The response to an enrolment above its limit. */
  public static Response tooLarge() {
    return Response.text(413, "an enrolment has at most " + MAX_ENROLMENT_BYTES + " bytes\n");
  }

  /** {@code GET /admin/security/ca}. */
  public DeferredResponse authorities(Request request) {
    return OperatorRequests.answered(done(keys.authorities()));
  }

  /** {@code POST /admin/security/key}: a POST, so that the audit log has it. */
  public DeferredResponse keys(Request request) {
    return requests.posted(request, List.of(), document -> done(keys.keys()));
  }

  /** {@code POST /admin/security/token}. */
  public DeferredResponse token(Request request) {
    return requests.posted(request, List.of(), document -> done(keys.token()));
  }

  /** {@code POST /admin/security/join {"token": "gramme1:…"}}. */
  public DeferredResponse join(Request request) {
    return requests.posted(
        request, List.of("token"), document -> keys.join(JoinToken.parse(document.text("token"))));
  }

  /** {@code GET /admin/security/enrolled}. */
  public DeferredResponse enrolled(Request request) {
    return OperatorRequests.answered(done(keys.enrolled()));
  }

  /** {@code POST /admin/security/rotate {"finish": false}}. */
  public DeferredResponse rotate(Request request) {
    return requests.posted(
        request,
        List.of("finish"),
        document -> document.flag("finish") ? keys.finishRotation() : keys.rotate());
  }

  /** {@code POST /internal/ring-keys}: a member sends a step of a rotation. */
  public DeferredResponse adopt(Request request) {
    return requests.postedByNode(request, SecretKeys.class, sent -> keys.adopt(RingKeys.of(sent)));
  }

  /** {@code POST /internal/enrol}: anyone may send it, because the token is its proof. */
  public DeferredResponse enrol(Request request) {
    Peer peer = request.client().peer();
    if (!peer.isEncrypted())
      return DeferredResponse.now(
          Response.text(426, "an enrolment needs https\n").with("Upgrade", "TLS/1.2"));
    // A small body arrives with its head, so the server has not checked it.
    if (request.body().size() > MAX_ENROLMENT_BYTES) return DeferredResponse.now(tooLarge());
    AtomicInteger count =
        enrolments.asMap().computeIfAbsent(peer.address(), any -> new AtomicInteger());
    if (count.incrementAndGet() > MAX_ENROLMENTS)
      return DeferredResponse.now(
          Response.overloaded(
              "overloaded: this address has sent more than %d enrolments in %d s; try again"
                  .formatted(MAX_ENROLMENTS, PERIOD.toSeconds())));
    return requests.postedByNode(
        request,
        EnrolmentRequest.class,
        enrolment -> {
          AdminResult result = keys.enrol(enrolment);
          if (result instanceof AdminResult.Refused refused)
            refusals.log(
                "an enrolment from %s: %s"
                    .formatted(peer.address().getHostAddress(), refused.reasons().get(0)));
          return done(result);
        });
  }

  private static CompletionStage<AdminResult> done(AdminResult result) {
    return CompletableFuture.completedStage(result);
  }
}
