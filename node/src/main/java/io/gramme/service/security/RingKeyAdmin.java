package io.gramme.service.security;

import io.gramme.cluster.tls.JoinToken;
import io.gramme.cluster.tls.RingKeys;
import io.gramme.documents.EnrolmentRequest;
import io.gramme.service.AdminResult;
import java.util.concurrent.CompletionStage;

/**
 * The commands for the ring key and the CA. Thread-safe. Stages never complete exceptionally, and
 * each command can be repeated. All but {@link #authorities} and {@link #enrol} need the operator.
 */
public interface RingKeyAdmin {

  /** The CAs that clients must trust. */
  AdminResult authorities();

  /** The ring keys themselves. */
  AdminResult keys();

  /** Creates a token. */
  AdminResult token();

  /** This node, which has no ring, and those that have enrolled here. */
  AdminResult enrolled();

  /** Fetches the ring keys from the node of a token, and joins its ring if it has one. */
  CompletionStage<AdminResult> join(JoinToken token);

  /** Gives the ring keys to a node with a valid token. */
  AdminResult enrol(EnrolmentRequest request);

  /** Lets all reachable members trust a new key beside the old one. */
  CompletionStage<AdminResult> rotate();

  /** Lets them sign with the new key, and drop the old one. */
  CompletionStage<AdminResult> finishRotation();

  /** Takes a step of a rotation that another member runs. */
  CompletionStage<AdminResult> adopt(RingKeys keys);
}
