package io.gramme.http.probe;

import com.google.common.base.Throwables;
import io.gramme.cluster.tls.IdentityTrust;
import io.gramme.cluster.tls.JoinToken;
import io.gramme.documents.Confirmation;
import io.gramme.documents.Documents;
import io.gramme.documents.Enrolled;
import io.gramme.documents.EnrolmentRequest;
import io.gramme.documents.Rejection;
import io.gramme.documents.SecretKeys;
import io.gramme.http.probe.HttpPeerProbe.PeerResponse;
import io.gramme.service.AdminResult;
import io.gramme.service.security.KeyClient;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

/** Exchanges ring keys with other nodes, only over https. */
public record HttpKeyClient(HttpPeerProbe http) implements KeyClient {

  @Override
  public CompletionStage<AdminResult> enrol(JoinToken token, EnrolmentRequest request) {
    String address = token.address().value();
    return http.postWith(trusting(token), address, "/internal/enrol", request)
        .handle((response, failure) ->
            failure == null ? result(address, response, Enrolled.class) : of(failure, address));
  }

  private static AdminResult of(Throwable failure, String address) {
    boolean isForeign =
        Throwables.getCausalChain(failure).stream()
            .anyMatch(
                it -> it instanceof CertificateException || it.getClass() == SSLException.class);
    return isForeign
        ? AdminResult.refused(
            "the server at %s lacks the ring key of this token, so the token was not sent. It is mistyped, of another ring, or older than a rotation. Create a new one on a member's host"
                .formatted(address))
        : new AdminResult.NoAnswer("the node of the token, at " + address + ",");
  }

  @Override
  public CompletionStage<AdminResult> send(String hostAndPort, SecretKeys keys) {
    return http.postSecret(hostAndPort, "/internal/ring-keys", keys)
        .thenApply(response -> result(hostAndPort, response, Confirmation.class));
  }

  private static AdminResult result(
      String address, Optional<PeerResponse> response, Class<? extends Record> success) {
    return response
        .flatMap(it -> it.document(success))
        .<AdminResult>map(AdminResult.Done::new)
        .or(() ->
            response
                .flatMap(it -> Documents.tryRead(it.tree(), Rejection.class))
                .map(Rejection::refused)
                .filter(reasons -> !reasons.isEmpty())
                .map(AdminResult.Refused::new))
        .orElseGet(() -> new AdminResult.NoAnswer("the node at " + address));
  }

  /** The handshake fails, before any byte of the request, unless the server has the key. */
  private static SSLContext trusting(JoinToken token) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {new TokenTrust(token)}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JVM has no TLS", e);
    }
  }

  private static final class TokenTrust extends IdentityTrust {

    private final JoinToken token;

    TokenTrust(JoinToken token) {
      this.token = token;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      if (!token.isOfIssuer(chain[0])) throw new CertificateException("another ring key");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      throw new CertificateException("an enrolment accepts no connections");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
