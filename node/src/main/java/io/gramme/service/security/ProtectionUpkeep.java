package io.gramme.service.security;

import io.gramme.cluster.access.SecurityLevels;
import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.documents.HintStatus;
import io.gramme.service.NodeView;
import java.io.IOException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps of protection that need no operator. Each follows from the present state, so a restart
 * or a lost message only delays it. Its methods wait for the disk.
 *
 * @param hints of this node
 */
public record ProtectionUpkeep(
    NodeView view,
    Access access,
    NodeLevels nodes,
    FounderFlag founder,
    Supplier<HintStatus> hints) {

  private static final Logger LOG = LoggerFactory.getLogger(ProtectionUpkeep.class);

  /** This node is one of the first members of a new ring. */
  public void onRingCreated() {
    try {
      if (view.exposure().isClosed()) founder.set();
    } catch (IOException e) {
      LOG.error("Cannot record that this node has created a closed ring: {}", e.toString());
    }
  }

  /** Call it every second. */
  public void check() {
    nodes.raise();
    view.tls().flatMap(tls -> tls.certificates().signer()).ifPresent(it -> it.keep(!hasLeft()));
    if (!view.isAccessKnown()) return;
    boolean isFounder = founder.isSet();
    view.publishClosedInOpenRing(
        view.exposure().isClosed() && !isFounder && !view.ringLevels().isEnforced());
    if (!isFounder) return;
    try {
      if (view.ringLevels().isEnforced()) founder.clear();
      else access.setLevels(SecurityLevels.STRICT);
    } catch (IOException e) {
      LOG.error("Cannot delete {}: {}", founder.path(), e.toString());
    }
  }

  /** A former member needs the ring key until it has delivered its hints. */
  private boolean hasLeft() {
    if (view.membershipStatus().kind() != MembershipStatus.Kind.NOT_A_MEMBER) return false;
    HintStatus stored = hints.get();
    return stored.isCounted() && stored.deliverable() == 0;
  }
}
