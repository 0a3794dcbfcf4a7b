package io.gramme.service;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.documents.overview.BackupSchedule;
import io.gramme.platform.admission.AdmissionView;
import io.gramme.repair.reaping.TombstonesView;
import io.gramme.repair.transfer.TransfersView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The state that a node only reports, in its status and its metrics. No request for data reads it.
 * Each part is published by its owner. All threads can read it.
 */
public final class NodeReports {

  private volatile Optional<String> foreignData = Optional.empty();
  private volatile List<NodeDescriptor> rejected = List.of();
  private volatile String waitingFor = "";
  private volatile Optional<Set<Integer>> withoutVote = Optional.empty();
  private volatile TombstonesView tombstones = TombstonesView.NONE;
  private volatile AdmissionView admission;
  private volatile TransfersView transfers = TransfersView.NONE;
  private volatile Optional<Instant> newestBackup = Optional.empty();
  private volatile Optional<Instant> backupDuty = Optional.empty();
  private volatile Supplier<Optional<BackupSchedule>> backupSchedule = Optional::empty;
  private volatile ProtobufPort protobufPort = ProtobufPort.CLOSED;
  private volatile Optional<Integer> redisPort = Optional.empty();

  public void publishRejected(List<NodeDescriptor> now) {
    rejected = now;
  }

  /** The running processes that this node has rejected, because another node has their id. */
  public List<NodeDescriptor> rejected() {
    return rejected;
  }

  /**
   * The node has asked a seed to join its ring.
   *
   * @param message the event for which it waits
   */
  public void publishWaitingFor(String message) {
    waitingFor = message;
  }

  /** The event for which a joining node waits; empty if it has not asked to join. */
  public String waitingFor() {
    return waitingFor;
  }

  public void publishWithoutVote(Set<Integer> partitions) {
    withoutVote = Optional.of(Set.copyOf(partitions));
  }

  /** The partitions in which this node does not vote yet; empty until it has a ring. */
  public Optional<Set<Integer>> withoutVote() {
    return withoutVote;
  }

  public void publishTombstones(TombstonesView now) {
    tombstones = now;
  }

  /** The tombstones that wait for reaping. */
  public TombstonesView tombstones() {
    return tombstones;
  }

  public void publishAdmission(AdmissionView now) {
    admission = now;
  }

  /** The state of admission control; empty before its first evaluation. */
  public Optional<AdmissionView> admission() {
    return Optional.ofNullable(admission);
  }

  public void publishTransfers(TransfersView now) {
    transfers = now;
  }

  /** The transfers of this node. */
  public TransfersView transfers() {
    return transfers;
  }

  public void publishNewestBackup(Instant begin) {
    newestBackup = Optional.of(begin);
  }

  /**
   * The time of the newest backup of this node; {@link Instant#MIN} if there is none. Empty without
   * a backup directory, and until it was read.
   */
  public Optional<Instant> newestBackup() {
    return newestBackup;
  }

  public void publishBackupDuty(Instant since) {
    backupDuty = Optional.of(since);
  }

  /** The time since which this node should have backups; empty unless it is on a network. */
  public Optional<Instant> backupDuty() {
    return backupDuty;
  }

  public void publishBackupSchedule(Supplier<Optional<BackupSchedule>> source) {
    backupSchedule = source;
  }

  /** Empty unless this node has a time and a directory for nightly backups. */
  public Optional<BackupSchedule> backupSchedule() {
    return backupSchedule.get();
  }

  public void publishProtobufPort(ProtobufPort now) {
    protobufPort = now;
  }

  public ProtobufPort protobufPort() {
    return protobufPort;
  }

  public void publishRedisPort(int port) {
    redisPort = Optional.of(port);
  }

  /** Empty if the node has no port for Redis clients. */
  public Optional<Integer> redisPort() {
    return redisPort;
  }

  /** Why this node has refused the last ring that was offered to it while it had none. */
  public Optional<String> foreignData() {
    return foreignData;
  }

  public void publishForeignData(Optional<String> now) {
    foreignData = now;
  }
}
