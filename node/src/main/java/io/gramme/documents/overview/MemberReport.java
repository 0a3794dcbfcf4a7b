package io.gramme.documents.overview;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The report of a member about itself: {@code GET /internal/overview}. Its times are milliseconds
 * since 1970, and 0 if their condition does not apply.
 *
 * @param waitingFor the event after which a node without a ring joins one; empty if there is none
 * @param isReadingRing whether it is still unknown if the node has a ring
 * @param unreachable the ids of the peers that it does not reach
 * @param late the members that keep responding late to it, by their ids: "write" if only their
 *     writes do, and otherwise "read"
 * @param backlogSeconds the kinds of cleanup that have been behind for a minute or longer
 * @param redisRefusals the refused commands of the last hour, by their reasons
 * @param rejected the running processes that it has rejected for their id
 * @param disk empty until the member has read its free space
 * @param partitionBytes the sizes of its moving partitions, by their numbers
 * @param missingVotes empty while the member does not know its votes
 * @param damageMillis the time at which it last found damaged or lost data
 * @param lostDataMillis the time at which it last returned with an empty or older disk
 * @param hadEmptyDisk whether that disk was empty
 * @param refilledMillis the end of its repair after that; 0 until then
 * @param keptOutdatedMillis the time at which it last kept data that is older than a reaped delete
 * @param certificateFault the reason why others reject its certificate; empty if there is none
 * @param isOpen whether it serves other machines without a user
 * @param failures empty if no request failed in the last minute
 * @param writeFault empty while its disk stores records
 * @param hintWriteFault empty while its disk stores hints
 * @param operatorPort 0 without a port for operators
 */
public record MemberReport(
    boolean isReady,
    long notReadySinceMillis,
    String waitingFor,
    boolean isReadingRing,
    List<String> unreachable,
    @JsonInclude(Include.NON_EMPTY) Map<String, String> late,
    @JsonInclude(Include.NON_EMPTY) Map<String, Long> backlogSeconds,
    @JsonInclude(Include.NON_EMPTY) Map<String, Long> redisRefusals,
    @JsonInclude(Include.NON_EMPTY) List<RejectedProcess> rejected,
    @JsonInclude(Include.NON_EMPTY) List<FailingKey> failingKeys,
    @JsonInclude(Include.NON_EMPTY) List<UnusedSetting> unusedSettings,
    MemberFigures figures,
    Optional<DiskSpace> disk,
    StoredHints hints,
    IncomingMoves transfers,
    Map<Integer, Long> partitionBytes,
    LastBackup backup,
    @JsonProperty("import") CurrentImport currentImport,
    UnverifiedPartitions unverified,
    Optional<MissingVotes> missingVotes,
    List<RaisedBucket> raisedBuckets,
    long damageMillis,
    @JsonInclude(Include.NON_DEFAULT) long lostDataMillis,
    @JsonInclude(Include.NON_DEFAULT) boolean hadEmptyDisk,
    @JsonInclude(Include.NON_DEFAULT) long refilledMillis,
    @JsonInclude(Include.NON_DEFAULT) long keptOutdatedMillis,
    long damagedTableSinceMillis,
    String certificateFault,
    @JsonInclude(Include.NON_DEFAULT) boolean isOpen,
    Installation installation,
    RequestHistory history,
    LatencyTarget latency,
    Optional<RequestFailures> failures,
    Optional<WriteFault> writeFault,
    Optional<WriteFault> hintWriteFault,
    int operatorPort) {

  /** The report of a member that did not respond, or whose version has no reports. */
  public static final MemberReport NONE =
      new MemberReport(
          false,
          0,
          "",
          false,
          List.of(),
          Map.of(),
          Map.of(),
          Map.of(),
          List.of(),
          List.of(),
          List.of(),
          MemberFigures.NONE,
          Optional.empty(),
          new StoredHints(0, 0, Map.of(), 0, List.of(), false),
          new IncomingMoves(false, List.of()),
          Map.of(),
          LastBackup.NONE,
          CurrentImport.NONE,
          new UnverifiedPartitions(0, List.of(), 0, false),
          Optional.empty(),
          List.of(),
          0,
          0,
          false,
          0,
          0,
          0,
          "",
          false,
          Installation.DEFAULT,
          RequestHistory.NONE,
          new LatencyTarget(0, "", ""),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          0);

  public MemberReport {
    unreachable = List.copyOf(unreachable);
    late = Map.copyOf(late);
    redisRefusals = Map.copyOf(redisRefusals);
    backlogSeconds = Map.copyOf(backlogSeconds);
    rejected = List.copyOf(rejected);
    failingKeys = List.copyOf(failingKeys);
    unusedSettings = List.copyOf(unusedSettings);
    partitionBytes = Map.copyOf(partitionBytes);
    raisedBuckets = List.copyOf(raisedBuckets);
  }

  /** A copy with the port, which only the front end has. */
  public MemberReport withOperatorPort(int port) {
    return new MemberReport(
        isReady,
        notReadySinceMillis,
        waitingFor,
        isReadingRing,
        unreachable,
        late,
        backlogSeconds,
        redisRefusals,
        rejected,
        failingKeys,
        unusedSettings,
        figures,
        disk,
        hints,
        transfers,
        partitionBytes,
        backup,
        currentImport,
        unverified,
        missingVotes,
        raisedBuckets,
        damageMillis,
        lostDataMillis,
        hadEmptyDisk,
        refilledMillis,
        keptOutdatedMillis,
        damagedTableSinceMillis,
        certificateFault,
        isOpen,
        installation,
        history,
        latency,
        failures,
        writeFault,
        hintWriteFault,
        port);
  }

  /** Whether it states nothing. A member that responds with a report always has figures. */
  public boolean isEmpty() {
    return equals(NONE);
  }

  /** Whether its disk is full, fails or does not respond. It can still serve reads. */
  public boolean rejectsWrites() {
    return writeFault.isPresent() || disk.filter(DiskSpace::isFull).isPresent();
  }

  /** Whether the member still has to compare partitions with other members. */
  public boolean hasPendingRepairs() {
    return unverified.partitions() > 0 || hints.pendingRanges() > 0;
  }

  /** The size of its replica of a moving partition; 0 if it is unknown. */
  public long bytesOf(int partition) {
    return partitionBytes.getOrDefault(partition, 0L);
  }
}
