package io.gramme.simulation;

import io.gramme.cluster.liveness.DiskCheck;
import io.gramme.cluster.liveness.FormatVersions;
import io.gramme.cluster.liveness.OwnDisk;
import io.gramme.cluster.liveness.PeerEndpoints;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.core.model.BuildVersion;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingIdentity;
import io.gramme.repair.reaping.ReapMarks;
import io.gramme.request.coordination.Reach;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A model of the failure detector of one process, behind the product's {@link DiskCheck}. It is
 * late, and sometimes wrong.
 */
public final class PeerView implements OwnDisk, ReapMarks.Disk {

  static final long PROBE_EVERY_MILLIS = 400;

  private final NodeProcess process;
  private final Machine machine;
  private final World world;
  private final DiskCheck check;
  private final TreeSet<NodeId> others = new TreeSet<>();
  private final Map<NodeId, Long> suspectedSince = new TreeMap<>();
  private final Map<NodeId, Long> lastAnswers = new HashMap<>();
  private final Map<NodeId, Long> distrustedUntil = new HashMap<>();
  private final Set<Machine> outdated = new HashSet<>();

  /** The inputs of the last comparison of disks. The same inputs need no other. */
  private long compared;

  private boolean isServing;

  PeerView(NodeProcess process) {
    this.process = process;
    this.machine = process.machine;
    this.world = process.world;
    this.check = new DiskCheck(machine.id, this);
  }

  /** The reachable peers. */
  Set<NodeId> others() {
    return new TreeSet<>(others);
  }

  /** The reachable nodes, including this one. */
  public Set<NodeId> reachable() {
    Set<NodeId> all = others();
    all.add(machine.id);
    return all;
  }

  public Reach reach() {
    return new Reach(
        reachable(),
        world.has(PlantedFault.IGNORE_SUSPECTED_NODES) ? Set.of() : suspectedSince.keySet());
  }

  Peers peers() {
    Map<NodeId, Peers.Peer> all = new HashMap<>();
    for (NodeId id : others) all.put(id, new Peers.Peer(id, "", true));
    return new Peers(all);
  }

  /** Whether this node ignores a peer for its outdated disk. */
  public boolean ignores(Machine peer) {
    return outdated.contains(peer);
  }

  /** Takes a peer for down, although it runs. */
  public void distrust(NodeId peer, long millis) {
    world.disturbances.addFor(millis);
    distrustedUntil.put(peer, world.now() + millis);
    process.enqueue(() -> lose(peer, 0));
  }

  /** Suspects a peer until it responds to a probe. */
  void suspect(NodeId peer) {
    world.disturbances.addSuspicion();
    lose(peer, world.scenario.suspicionMillis);
  }

  /** Notices all changes at once. */
  public void notice() {
    probe(0);
  }

  void probe() {
    probe(world.scenario.detectionMillis);
  }

  /** Reports each peer on its own, because the order of a set would change the history. */
  private void probe(long timeoutMillis) {
    long now = world.now();
    List<Machine> answering = new ArrayList<>();
    for (Machine peer : world.members.all())
      if (peer != machine && !peer.isRemoved() && machine.address.finds(peer)) answering.add(peer);
    machine.address.exchange(answering);
    if (!compareDisks(answering)) return;
    for (Machine peer : world.members.all()) {
      if (outdated.contains(peer)) {
        lose(peer.id, 0);
      } else if (peer.isRemoved() && !machine.ring().participants().contains(peer.id)) {
        forget(peer.id);
      } else if (answering.contains(peer) && now >= distrustedUntil.getOrDefault(peer.id, 0L)) {
        onAnswer(peer.id, now);
      } else if (now - lastAnswers.getOrDefault(peer.id, 0L) >= timeoutMillis) {
        boolean mayRespond =
            timeoutMillis > 0 || peer.process().filter(NodeProcess::isPaused).isPresent();
        lose(peer.id, mayRespond ? world.scenario.suspicionMillis : 0);
      }
    }
  }

  /** Returns false if the node has set its data aside. */
  private boolean compareDisks(List<Machine> answering) {
    if (world.has(PlantedFault.OUTDATED_DISK_COUNTS)) {
      follow(ReapMark.FIRST);
      serve();
      return true;
    }
    Ring ring = machine.ring();
    long inputs = 31 * (2 * ring.version().epoch() + (ring.isSettled() ? 1 : 0)) + mark().agreed();
    for (Machine peer : answering)
      inputs =
          31 * (31 * inputs + peer.id.value().hashCode())
              + peer.ring().version().epoch()
              + peer.directory.mark.stored()
              + peer.directory.mark.agreed();
    if (inputs == compared && isServing) return true;
    compared = inputs;
    Map<NodeId, String> participants = new HashMap<>();
    for (NodeId id : ring.participants()) if (!id.equals(machine.id)) participants.put(id, "");
    var endpoints =
        new PeerEndpoints(
            RingIdentity.NONE,
            ring.version().epoch(),
            participants.size() + 1,
            participants,
            Map.of(),
            true);
    List<ProbeAnswer> answers = answering.stream().map(PeerView::answerOf).toList();
    if (!check.mayUsePeers(answers, endpoints)) return false;
    outdated.clear();
    for (ProbeAnswer answer : answers)
      if (check.isOutdated(answer, endpoints)) outdated.add(world.members.get(answer.id()));
    return true;
  }

  private static ProbeAnswer answerOf(Machine peer) {
    return new ProbeAnswer(
        peer.id,
        1,
        "",
        "",
        0,
        "",
        "",
        peer.ring().version().epoch(),
        RingIdentity.NONE,
        FormatVersions.OURS,
        BuildVersion.OURS.number(),
        Set.of(),
        peer.directory.mark,
        peer.disks.isEmptied(),
        0,
        0);
  }

  private void onAnswer(NodeId peer, long now) {
    lastAnswers.put(peer, now);
    suspectedSince.remove(peer);
    if (others.add(peer)) report();
  }

  private void lose(NodeId peer, long suspicionMillis) {
    if (!others.remove(peer)) return;
    long now = world.now();
    if (suspicionMillis > 0) {
      suspectedSince.put(peer, now);
      process.after(
          suspicionMillis,
          () -> {
            if (suspectedSince.remove(peer, now)) report();
          });
    }
    report();
  }

  /** The product keeps no address of a node outside its ring, so it does not even suspect it. */
  private void forget(NodeId peer) {
    if (others.remove(peer) || suspectedSince.remove(peer) != null) report();
  }

  private void report() {
    world.note(() -> machine.id + " reaches " + others + ", suspects " + suspectedSince.keySet());
    process.onPeers();
  }

  @Override
  public boolean isCompared() {
    return isServing;
  }

  @Override
  public long ringEpoch() {
    return machine.ring().version().epoch();
  }

  @Override
  public Optional<ReapMark> store(ReapMark higher) {
    follow(higher);
    return Optional.of(mark());
  }

  @Override
  public ReapMark mark() {
    return machine.directory.mark;
  }

  @Override
  public boolean isEmptied() {
    return machine.disks.isEmptied();
  }

  /** {@link #isEmptied} includes old disks. */
  @Override
  public boolean hasUnrepairedOutdatedData() {
    return false;
  }

  /** {@link #isEmptied} includes backups. */
  @Override
  public boolean isIncompleteBackup() {
    return false;
  }

  @Override
  public boolean isUnjudgedBackup() {
    return machine.directory.isUnjudgedBackup;
  }

  @Override
  public void onBackupJudged() {
    machine.directory.isUnjudgedBackup = false;
  }

  @Override
  public void restartAsOutdated(long agreed) {
    follow(new ReapMark(0, agreed));
    restart();
  }

  private void restart() {
    machine.stop();
    world.timeline.after(PROBE_EVERY_MILLIS, machine::start);
  }

  @Override
  public boolean isCurrentByTime() {
    return false;
  }

  @Override
  public List<List<NodeId>> primaries() {
    return machine.ring().primaries();
  }

  /** No history lets an outdated disk take writes. */
  @Override
  public void rememberUse() {}

  @Override
  public void forgetUse() {}

  /** For clients and peers, a restored node that waits is down. */
  @Override
  public void hold() {
    isServing = false;
    if (isUnjudgedBackup()) restart();
  }

  @Override
  public void reportOutdated() {
    machine.disks.onReportOfOutdatedData();
  }

  @Override
  public boolean isParticipant() {
    return machine.isParticipant();
  }

  @Override
  public void serve() {
    isServing = true;
  }

  @Override
  public void follow(ReapMark higher) {
    machine.directory.mark = mark().merge(higher);
  }

  @Override
  public void setAside(String reason, long agreed, Set<Integer> needed) {
    machine.disks.setAside(needed);
  }
}
