package io.gramme.cluster.liveness;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.CAT;
import static io.gramme.cluster.ringstate.Nodes.DAN;

import io.gramme.core.model.BuildVersion;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.RingIdentity;
import java.util.Map;
import java.util.Set;

/** The rings and answers with which tests let the members judge the disk of ann. */
final class DiskAnswers {

  static final PeerEndpoints RING =
      new PeerEndpoints(
          RingIdentity.NONE, 1, 3, Map.of(BOB, "bob:8098", CAT, "cat:8098"), Map.of(), true);

  static final ReapMark OLD = new ReapMark(4, 4);
  static final PeerEndpoints FOUR =
      new PeerEndpoints(
          RingIdentity.NONE,
          1,
          4,
          Map.of(BOB, "bob:8098", CAT, "cat:8098", DAN, "dan:8098"),
          Map.of(),
          true);
  static final PeerEndpoints FIVE =
      new PeerEndpoints(
          RingIdentity.NONE,
          1,
          5,
          Map.of(BOB, "bob:8098", CAT, "cat:8098", DAN, "dan:8098", new NodeId("eve"), "eve:8098"),
          Map.of(),
          true);
  static final PeerEndpoints AFTER_JOIN =
      new PeerEndpoints(RingIdentity.NONE, 2, 3, RING.participants(), Map.of(), true);

  private DiskAnswers() {}

  static DiskCheck check(OwnDisk disk) {
    return new DiskCheck(ANN, disk);
  }

  static ProbeAnswer current(NodeId id) {
    return answer(id, new ReapMark(7, 7), false);
  }

  static ProbeAnswer afterJoin(NodeId id, ReapMark mark) {
    return answer(id, AFTER_JOIN, mark, false);
  }

  static ProbeAnswer answer(NodeId id, ReapMark mark, boolean isEmptied) {
    return answer(id, RING, mark, isEmptied);
  }

  private static ProbeAnswer answer(
      NodeId id, PeerEndpoints ring, ReapMark mark, boolean isEmptied) {
    return new ProbeAnswer(
        id,
        1,
        "",
        "",
        0,
        id + ":8098",
        "disk",
        ring.epoch(),
        RingIdentity.NONE,
        FormatVersions.OURS,
        BuildVersion.OURS.number(),
        Set.of(),
        mark,
        isEmptied,
        0,
        0);
  }
}
