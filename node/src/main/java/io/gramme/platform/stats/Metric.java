package io.gramme.platform.stats;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The metrics of a node. Each constant is a family of {@code /metrics}, or a reason of {@link
 * #DATA_DISCARDED}.
 */
public enum Metric {
  READS_REFUSED(Kind.COUNTED, "Rejected reads."),
  WRITES_REFUSED(Kind.COUNTED, "Rejected writes."),
  REQUESTS_OVERLOADED(Kind.COUNTED, "Requests rejected because too many were in flight."),
  WRITES_FORWARDED(Kind.COUNTED, "Writes forwarded to another coordinator."),
  REQUESTS_HEDGED(Kind.COUNTED, "Requests that asked a second node before the replica timeout."),
  MEMBER_LATE(Kind.GAUGE, "member", "1 for a member that keeps responding late to this node."),
  CONSENSUS_ROUNDS(Kind.TOTAL, "outcome", "Requests of this node's clients for consistent keys."),
  CONSENSUS_RETRIES(Kind.COUNTED, "Further attempts of the consensus rounds on this node."),
  FEED_PAGES(Kind.COUNTED, "Pages of change feeds with at least one change."),
  FEED_CHANGES(Kind.COUNTED, "Changes in these pages."),
  FEED_CURSORS_GONE(Kind.COUNTED, "Requests for changes that returned 410."),
  FALLBACKS_ASKED(Kind.COUNTED, "Requests sent to a fallback instead of a primary."),
  SUSPECTED_PRIMARIES_ASKED(
      Kind.COUNTED, "Requests sent to a primary that seemed to be down, as the last resort."),
  UNVERIFIED_NOT_FOUND(Kind.COUNTED, "Responses 'not found' of unverified replicas."),
  EXPIRED_REQUESTS_DROPPED(Kind.COUNTED, "Requests that arrived after their deadline."),
  VNODE_READS(Kind.COUNTED, "Reads of replicas on this node."),
  VNODE_WRITES(Kind.COUNTED, "Writes to replicas on this node."),
  VNODE_REFUSALS(Kind.COUNTED, "Requests rejected by replicas on this node."),
  PENDING_REMOVES(
      Kind.COUNTED, "Removes in data types that wait for writes which the replica has not seen."),
  READ_REPAIRS(Kind.COUNTED, "Stale replicas that reads repaired."),
  READ_REPAIRS_LATE(Kind.COUNTED, "Stale replicas that reads repaired after their response."),
  DIGEST_READS_RETRIED(Kind.COUNTED, "Replicas asked for a value after their digest."),
  PEER_SEND_REJECTED(
      Kind.COUNTED, "Large values not sent to a peer with too many unacknowledged bytes."),
  MESSAGES_TOO_LARGE(Kind.COUNTED, "Messages to other nodes dropped because of their size."),
  HINTS_KEPT(Kind.COUNTED, "Stored hints."),
  HINTS_DELIVERED(Kind.COUNTED, "Delivered hints."),
  HINTS_RECEIVED(Kind.COUNTED, "Hints that have reached a replica of this node."),
  RANGE_REPAIRS_REQUIRED(Kind.COUNTED, "Partitions that began to require a range repair."),
  RANGES_REPAIRED(Kind.COUNTED, "Completed range repairs."),
  ANTI_ENTROPY_SESSIONS(Kind.COUNTED, "Anti-entropy sessions that this node began."),
  ANTI_ENTROPY_KEYS_COMPARED(Kind.COUNTED, "Different keys in these sessions."),
  ANTI_ENTROPY_KEYS_SENT(Kind.COUNTED, "Keys that these sessions sent to stale replicas."),
  ANTI_ENTROPY_BYTES_SENT(Kind.COUNTED, "Bytes of the records of these keys."),
  SCRUB_RECORDS(Kind.COUNTED, "Records that scrubbing verified."),
  SCRUB_TREES_REPAIRED(Kind.COUNTED, "Hash trees that scrubbing corrected."),

  DATA_DISCARDED(Kind.TOTAL, "reason", "Discarded data."),
  LAST_WRITE_DISCARDS(Kind.DISCARD, "Versions that lost to a later write."),
  HINTS_DROPPED(Kind.DISCARD, "Unreadable hints, after their range repair was recorded."),
  HINTS_REFUSED(Kind.DISCARD, "Hints without space."),
  SIBLING_CAP_REFUSALS(Kind.DISCARD, "Writes rejected because of too many siblings."),
  VECTOR_PRUNINGS(Kind.DISCARD, "Entries removed from version vectors without a proof."),
  VERSIONS_EXPIRED(Kind.DISCARD, "Expired versions replaced by tombstones."),
  TOMBSTONES_REAPED(Kind.DISCARD, "Tombstones that all replicas stored."),
  SCRUB_DAMAGED(Kind.DISCARD, "Damaged records that scrubbing removed."),

  REQUESTS_IN_FLIGHT(Kind.GAUGE, "operation", "Reads and writes that this node coordinates."),
  HTTP_REQUESTS_IN_FLIGHT(Kind.GAUGE, "Requests without a response, at all ports."),
  HTTP_REQUESTS_WAITING(Kind.GAUGE, "Watches and requests for changes that wait."),
  HTTP_BODIES_IN_FLIGHT_BYTES(Kind.GAUGE, "Bytes of large requests and responses."),
  HTTP_BODIES_REFUSED(Kind.TOTAL, "Large requests and responses rejected for lack of memory."),
  HTTP_INTERNAL_ERRORS(Kind.TOTAL, "Responses that report an internal error."),
  PROTOBUF_CONNECTIONS(Kind.GAUGE, "Open connections of the Protocol Buffers port."),
  REDIS_REFUSALS(Kind.TOTAL, "reason", "Refused commands that Redis would run."),
  REDIS_CONNECTIONS(Kind.GAUGE, "Open connections of the Redis port."),
  WRITE_QUEUE_OBJECTS(Kind.GAUGE, "store", "Writes that wait for the disk."),
  WRITE_QUEUE_BYTES(Kind.GAUGE, "store", "Bytes that wait for the disk."),
  WRITE_QUEUE_SECONDS(Kind.GAUGE, "store", "Age of the oldest write that waits for the disk."),
  WRITE_QUEUE_REFUSED(Kind.TOTAL, "store", "Writes rejected by a full queue or disk."),
  WRITE_BATCHES(Kind.TOTAL, "store", "Written batches."),
  WRITE_BATCHES_SYNCED(Kind.TOTAL, "store", "Written batches with a sync."),
  WRITE_BATCHES_FAILED(Kind.TOTAL, "store", "Failed batches."),
  WRITTEN_OBJECTS(Kind.TOTAL, "store", "Writes in the written batches."),
  BACKGROUND_WAITING(Kind.GAUGE, "work", "Tasks that wait for a slice."),
  BACKGROUND_GRANTED(Kind.TOTAL, "work", "Granted slices."),
  BACKGROUND_REFUSED(Kind.TOTAL, "work", "Tasks rejected because too many wait."),
  BACKGROUND_SLICES_PER_SECOND(Kind.GAUGE, "Current rate of background work."),
  BACKGROUND_THROTTLED_SECONDS(Kind.GAUGE, "Time below the maximum rate of background work."),

  BACKLOG_SECONDS(Kind.GAUGE, "work", "Time since a kind of cleanup has last caught up."),
  HINTS(Kind.GAUGE, "target", "Stored hints."),
  HINT_BYTES(Kind.GAUGE, "target", "Bytes of the stored hints."),
  HINT_OLDEST_SECONDS(Kind.GAUGE, "target", "Age of the oldest hint."),
  HINT_LIMIT_BYTES(Kind.GAUGE, "Limit for the bytes of all hints."),
  HINT_ETA_SECONDS(Kind.GAUGE, "Time until all hints are delivered, at the last minute's rate."),
  RANGES_PENDING_REPAIR(Kind.GAUGE, "Partitions of other nodes that require a range repair."),

  ANTI_ENTROPY_RUNNING(Kind.GAUGE, "Running anti-entropy sessions."),
  ANTI_ENTROPY_PAIRS(Kind.GAUGE, "state", "Pairs of a replica on this node and one on a peer."),
  ANTI_ENTROPY_AGREEMENT_AGE_SECONDS(Kind.GAUGE, "rank", "Time since pairs were equal."),
  PARTITIONS_UNVERIFIED(Kind.GAUGE, "Unverified partitions of this node."),
  PARTITIONS_WITHOUT_VOTE(Kind.GAUGE, "Partitions in which this node does not vote yet."),
  FULL_REPAIRS_PENDING(Kind.GAUGE, "Starts of this node that require a full repair."),
  INDEX_FIELD_MISSES(
      Kind.TOTAL, "Stored records that are no JSON, or exceed a limit of a declared index."),
  INDEX_PARTITIONS_INCOMPLETE(Kind.GAUGE, "Partitions whose secondary indexes need a build."),
  TOMBSTONES(Kind.GAUGE, "Tombstones in the partitions of this node."),
  TOMBSTONE_OLDEST_SECONDS(Kind.GAUGE, "Age of the oldest tombstone."),
  REAP_ROUNDS_BLOCKED(Kind.TOTAL, "Reap rounds without a confirmation from all replicas."),

  TRANSFERS(Kind.GAUGE, "phase", "Transfers to this node."),
  TRANSFERS_FAILING(Kind.GAUGE, "Transfers whose last step failed."),
  TRANSFERS_PAUSED(Kind.GAUGE, "1 while transfers are paused, else 0."),
  TRANSFER_BYTES_PER_SECOND(Kind.GAUGE, "Rate of the transfers to this node."),
  TRANSFER_ETA_SECONDS(Kind.GAUGE, "Remaining time of the transfers to this node."),
  TRANSFERS_OUTGOING(Kind.GAUGE, "Partitions that this node must clean up after transfers."),
  RECORDS_CLEANED_UP(Kind.TOTAL, "Records deleted after transfers."),

  STORAGE_BYTES(Kind.GAUGE, "store", "Size of the database files."),
  STORAGE_DEAD_BYTES(
      Kind.GAUGE, "store", "Deleted entries that wait for a compaction, before compression."),
  STORAGE_COMPACTION_STEPS(Kind.TOTAL, "store", "Compaction steps that removed deleted entries."),
  CHANGE_LOG_ENTRIES(Kind.TOTAL, "Entries added to the change logs of this node."),
  CHANGE_LOG_ENTRIES_TRIMMED(Kind.TOTAL, "Entries of change logs deleted for their age."),
  CHANGE_LOG_BYTES(Kind.GAUGE, "Approximate size of the change logs in the database files."),
  STORAGE_FREE_BYTES(Kind.GAUGE, "Free disk space."),
  STORAGE_SIZE_BYTES(Kind.GAUGE, "Size of the disk."),
  BACKUP_AGE_SECONDS(Kind.GAUGE, "Age of the newest backup of this node."),
  MEMORY_USED_BYTES(Kind.GAUGE, "area", "Used memory."),
  MEMORY_LIMIT_BYTES(Kind.GAUGE, "area", "Memory limit."),
  GC_SECONDS(Kind.TOTAL, "collector", "Time of garbage collection."),
  GC_RUNS(Kind.TOTAL, "collector", "Garbage collections."),
  CPU_SECONDS(Kind.TOTAL, "Processor time of the process."),
  THREADS(Kind.GAUGE, "Threads of the process."),
  OPEN_FILES(Kind.GAUGE, "Open files and connections."),
  OPEN_FILES_LIMIT(Kind.GAUGE, "Maximum number of open files and connections."),
  UPTIME_SECONDS(Kind.GAUGE, "Time since the node started."),

  CERTIFICATE_EXPIRES_SECONDS(
      Kind.GAUGE, "Time until the certificate of the node expires; below 0 after that."),
  OPEN(Kind.GAUGE, "1 while the node serves other machines without a user, else 0."),

  BUILD(Kind.INFO, "version", "Version of the program."),
  READY(Kind.GAUGE, "1 while the node is ready, else 0."),
  RING_EPOCH(Kind.GAUGE, "Epoch of the current ring, 0 without a ring."),
  RING_MEMBERS(Kind.GAUGE, "Members of the current ring, with those that leave."),
  PEERS_REACHABLE(Kind.GAUGE, "Other members of the current ring that this node reaches."),
  PARTITIONS_WITHOUT_QUORUM(
      Kind.GAUGE, "Partitions of which this node reaches at most half of the primaries."),
  PARTITIONS_FAILING(
      Kind.GAUGE,
      "operation",
      "Partitions in which requests fail with the quorums of a bucket; the worst bucket counts."),
  PARTITIONS_OWNED(Kind.GAUGE, "Partitions of which this node is the owner."),
  CLOCK_SKEW_SECONDS(Kind.GAUGE, "peer", "Lead of a peer's clock over this node's clock."),
  CLOCK_UNCERTAINTY_SECONDS(Kind.GAUGE, "peer", "Possible error of the clock skew."),
  CLOCK_JUMP_SECONDS(Kind.GAUGE, "Lead of the machine's clock over this node's time."),
  CLOCK_IN_DOUBT(Kind.GAUGE, "1 while the time is unconfirmed and no expired value is deleted."),
  CLOCK_READINGS_IGNORED(Kind.TOTAL, "Ignored times of other nodes that were too far ahead."),
  SCRAPE_OMISSIONS(Kind.TOTAL, "Scrapes without disk metrics, because the disk was slow.");

  /** The type of a metric, and where its value comes from. */
  public enum Kind {
    /** A total since the start of the node, in {@link NodeStats}. */
    COUNTED,
    /** The same. It is a reason of {@link #DATA_DISCARDED} instead of a family. */
    DISCARD,
    /** A total since the start of the node that a component returns. */
    TOTAL,
    /** A current value that a component returns. */
    GAUGE,
    /** A text, which is the label of the value 1. */
    INFO
  }

  /** The metrics that {@link NodeStats} counts. */
  static final List<Metric> COUNTERS =
      Arrays.stream(values())
          .filter(each -> each.kind == Kind.COUNTED || each.kind == Kind.DISCARD)
          .toList();

  private final Kind kind;
  private final String label;
  private final String help;

  Metric(Kind kind, String help) {
    this(kind, "", help);
  }

  Metric(Kind kind, String label, String help) {
    this.kind = kind;
    this.label = label;
    this.help = help;
  }

  public Kind kind() {
    return kind;
  }

  /** The name of the label; empty for a metric with a single value. */
  public String label() {
    return label;
  }

  /** The help text. */
  public String help() {
    return help;
  }

  /** The name in {@code /stats}, and in {@code /metrics} without the suffix of the kind. */
  public String publicName() {
    return "gramme_" + reason();
  }

  /** The name in {@code /metrics}. */
  String familyName() {
    return switch (kind) {
      case GAUGE -> publicName();
      case INFO -> publicName() + "_info";
      case COUNTED, DISCARD, TOTAL -> publicName() + "_total";
    };
  }

  /** The name without the prefix, as a value of the label of {@link #DATA_DISCARDED}. */
  public String reason() {
    return name().toLowerCase(Locale.ROOT);
  }
}
