package io.gramme.cluster.liveness;

import io.gramme.core.ring.RingIdentity;
import java.util.List;

/**
 * The beginnings of the paths of a peer's actors. Pekko delivers queued messages to any process
 * that takes an address. A path therefore leads through an idle actor that is named after the ring,
 * as in {@code /user/ring-1f0c…/../vnodes}. At a node of another ring, it leads nowhere. A second
 * idle actor is named after the start of the node.
 *
 * @param forData for all actors but those of the ring state
 * @param forGossip differs only for a member that has not received the ring yet
 */
public record RingPaths(String forData, String forGossip) {

  /** The paths that lead to the actors of any ring. */
  public static final RingPaths DIRECT = new RingPaths("/user/", "/user/");

  /** Each frame contains the path. */
  private static final int DIGITS = 12;

  /** The paths at a node of a ring, or at one that has started without a ring. */
  static RingPaths of(RingIdentity ring) {
    String path = "/user/" + actorName(ring) + "/../";
    return new RingPaths(path, path);
  }

  /** An empty node at the address of a member can still become part of another ring. */
  static RingPaths ofEmptyMember(RingIdentity ring) {
    return new RingPaths(of(ring).forData, of(RingIdentity.NONE).forGossip);
  }

  /**
   * These paths, with data only for one start. A snapshot takes the port of the start that has
   * followed it, and must answer no peer that has not compared its reap mark.
   */
  RingPaths ofStart(int startId) {
    if (startId == NodeStart.NO_ID) return this;
    return new RingPaths(forData + actorName(startId) + "/../", forGossip);
  }

  /** The idle actors of a node of a ring: one is for peers that lack its founders. */
  static List<String> actorNames(RingIdentity ring, int startId) {
    return List.of(actorName(ring), actorName(RingIdentity.of(ring.root())), actorName(startId));
  }

  private static String actorName(int startId) {
    return "start-" + Integer.toHexString(startId);
  }

  private static String actorName(RingIdentity ring) {
    return "ring-" + ring.digest().hex().substring(0, DIGITS);
  }

  @Override
  public String toString() {
    return forData;
  }
}
