package io.gramme.service.security;

import io.gramme.cluster.tls.JoinToken;
import io.gramme.documents.EnrolmentRequest;
import io.gramme.documents.SecretKeys;
import io.gramme.service.AdminResult;
import java.util.concurrent.CompletionStage;

/**
 * Exchanges ring keys with other nodes. The front end implements it. Thread-safe. The stages
 * complete within 20 s, never exceptionally.
 */
public interface KeyClient {

  /**
   * Sends a token, but only to a node that proves that it has the key of that token.
   *
   * @return after a success, with the document {@link io.gramme.documents.Enrolled}
   */
  CompletionStage<AdminResult> enrol(JoinToken token, EnrolmentRequest request);

  /** Sends a step of a rotation to the member at an address. */
  CompletionStage<AdminResult> send(String hostAndPort, SecretKeys keys);
}
