package io.gramme.request.consensus;

import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.platform.wire.WireMessage;

/**
 * The messages with which the origin of a request lets a primary run its round.
 *
 * <pre>
 *   origin                      primary
 *     ── Forward ──────────────►  sends Prepare, which changes no value
 *     ◄───────────── Confirm ──
 *     ── Confirmed ────────────►  may send Accept
 *     ◄───────────── Decided ──
 * </pre>
 *
 * <p>The origin confirms at most one address. A {@link Forward} that arrives twice, or after the
 * origin has asked another node, therefore writes nothing, whatever the clocks and restarts.
 */
public interface ConsensusProtocol {

  /**
   * The coordinator of a request on one node.
   *
   * @param id 64 random bits, so that no message reaches a request of a later process
   */
  record Address(NodeId node, long id) {}

  /** A message between two coordinators. */
  sealed interface Message extends WireMessage {}

  /** A message to a coordinator that exists. */
  sealed interface Addressed extends Message {
    Address from();

    /** The id of its address. */
    long to();
  }

  /**
   * Asks a primary to run a request. It does not forward the request again.
   *
   * @param timeoutMillis time in which the origin needs the outcome
   */
  record Forward(Address from, ConsensusPlan plan, long timeoutMillis) implements Message {}

  /** Asks the origin whether it still wants the sender to run the request. */
  record Confirm(Address from, long to) implements Addressed {}

  /** The recipient may propose the value of the request. */
  record Confirmed(Address from, long to) implements Addressed {}

  /** The request has ended, or another coordinator runs it. */
  record Withdrawn(Address from, long to) implements Addressed {}

  /**
   * A round of a node keeps losing duels. The recipient begins no round for the key for a moment:
   * each would have a higher ballot, so that the loser could never learn its outcome.
   */
  record GiveWay(NodeId node, Key key) implements Message {}

  /**
   * The outcome of a forwarded request.
   *
   * @param isContended whether other origins use the key too, so that forwarding should continue
   */
  record Decided(Address from, long to, Decision decision, boolean isContended)
      implements Addressed {}
}
