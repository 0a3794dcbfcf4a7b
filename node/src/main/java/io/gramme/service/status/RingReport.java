package io.gramme.service.status;

import io.gramme.cluster.liveness.NodeAddress;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.Stage;
import io.gramme.core.ring.claim.PlacementViolation;
import io.gramme.documents.Recipient;
import io.gramme.documents.RingStatus;
import io.gramme.documents.StagedList;
import io.gramme.service.NodeView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Describes the ring and its staged changes for operators. */
public record RingReport(NodeView view) {

  private static final double TENTHS = 10;

  /** A ring with its members, stages and history. */
  RingStatus status(Ring ring) {
    RingVersion version = ring.version();
    return new RingStatus(
        version.epoch(),
        ring.id().hex(),
        version.parent().hex(),
        version.author().value(),
        version.time(),
        version.replicas(),
        version.partitions(),
        ids(version),
        version.owners().stream().map(NodeId::value).toList(),
        avoidable(version.violations()),
        ring.isSettled(),
        new RingStatus.Stages(
            count(ring, Stage.PENDING), count(ring, Stage.JOINT), count(ring, Stage.SETTLED)),
        shares(ring),
        history());
  }

  private static int count(Ring ring, Stage stage) {
    return (int) IntStream.range(0, ring.partitions()).filter(p -> ring.stage(p) == stage).count();
  }

  private List<RingStatus.Share> shares(Ring ring) {
    Map<NodeId, Double> ideal = ring.version().claim().ideal();
    return ring.version().members().stream()
        .map(member ->
            new RingStatus.Share(
                member.id().value(),
                member.capacity(),
                member.zone(),
                http(member.id()),
                ring.partitionsOf(member.id()).size(),
                rounded(ideal.get(member.id())),
                recipient(member.id())))
        .toList();
  }

  private List<RingStatus.Version> history() {
    RingState state = view.state();
    Set<RingId> superseded =
        state.superseded().stream().map(RingVersion::id).collect(Collectors.toSet());
    return state.versions().stream()
        .map(version ->
            new RingStatus.Version(
                version.epoch(),
                version.id().hex(),
                version.author().value(),
                version.time(),
                ids(version),
                superseded.contains(version.id())))
        .toList();
  }

  /** The HTTP address of a node; empty if it is unknown. */
  String http(NodeId node) {
    return view.state().addresses().of(node).map(NodeAddress::http).orElse("");
  }

  /** What a request to the address of a node names; empty if the address is unknown. */
  Optional<String> recipient(NodeId node) {
    String ring = view.state().id().orElse("");
    return view.state()
        .addresses()
        .of(node)
        .map(address -> new Recipient(ring, address.directoryId()).text());
  }

  /** The staged changes. */
  public StagedList staged() {
    return new StagedList(
        view.state().staged().changes().values().stream()
            .map(each ->
                new StagedList.Change(
                    each.change().subject().value(),
                    each.change().kind(),
                    each.change().toString(),
                    each.time().author().value(),
                    each.time().time()))
            .toList());
  }

  /** The violations that another assignment could avoid. Small rings always have some others. */
  public static List<String> avoidable(List<PlacementViolation> violations) {
    return violations.stream()
        .filter(PlacementViolation::avoidable)
        .map(PlacementViolation::message)
        .toList();
  }

  /** Rounds to one decimal. */
  public static double rounded(double number) {
    return Math.round(number * TENTHS) / TENTHS;
  }

  /** The ids of the members. */
  static List<String> ids(RingVersion version) {
    return version.members().stream().map(member -> member.id().value()).toList();
  }
}
