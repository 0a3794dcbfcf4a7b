package io.gramme.cli.copy.records;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.StoppedException;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingIdentity;

/**
 * The ring at which a command may continue its work. It has the parts of the identity, because the
 * {@code ring_id} of a ring from version 0.4.0 appears only after its upgrade, and can change once.
 */
public record StoredRing(RingIdentity identity) {

  /** The ring of a state that an earlier version has stored. It admits each ring. */
  public static final StoredRing UNKNOWN = new StoredRing(RingIdentity.NONE);

  /**
   * Reads the ring of a node.
   *
   * @throws StoppedException if the request fails
   */
  public static StoredRing of(NodeSession session) {
    NodeResponse response;
    try {
      response = session.get("/internal/self");
    } catch (NodeUnreachableException e) {
      throw new StoppedException(NodeResponse.Exit.UNREACHABLE, e.getMessage());
    }
    if (!response.isDone())
      throw StoppedException.of(
          "The node at " + session.node() + " cannot name its ring", response);
    JsonNode self = response.tree();
    return of(self.path("ring_root").asText(""), self.path("ring_founders").asText(""));
  }

  /**
   * The ring with these parts; {@link #UNKNOWN} without a root.
   *
   * @throws IllegalArgumentException if they are malformed
   */
  public static StoredRing of(String root, String founders) {
    return root.isEmpty() ? UNKNOWN : new StoredRing(new RingIdentity(new RingId(root), founders));
  }

  public String root() {
    return identity.root().hex();
  }

  public String founders() {
    return identity.founders();
  }

  /** Whether the work may continue at a ring. */
  public boolean admits(StoredRing current) {
    return identity.isNone()
        || current.identity.isNone()
        || identity.isSameHistory(current.identity);
  }

  /** What to store after a visit of an admitted ring. A node can know less than an earlier one. */
  public StoredRing after(StoredRing current) {
    return new StoredRing(identity.merge(current.identity));
  }
}
