package io.gramme.simulation;

import java.util.Locale;

/**
 * Faults that the simulation must find. They stand in the disks, clocks and messages around the
 * code of the product, never inside it. Each kind of key names the histories that reveal its own.
 */
public enum PlantedFault {
  NONE,
  /** A replica acknowledges a write before it is stored. */
  ACKNOWLEDGE_BEFORE_STORING,
  /** A coordinator counts its own replica before its sync. */
  QUEUED_VERSION_COUNTS,
  /** A replica returns a record that still waits for its sync. */
  READ_SHOWS_UNSYNCED_WRITE,
  /** A node uses its old counter although its disk has lost writes. */
  REUSE_DOT_AFTER_LOST_TAIL,
  /** A hint is deleted when it is sent, before its target stores it. */
  REMOVE_HINT_ON_SENDING,
  /** A hint is deleted although it has changed since it was sent. */
  REMOVE_CHANGED_HINT,
  /** A node reports that it has no hints although it has some. */
  REAP_WITH_HINTS_OUTSTANDING,
  /** A tombstone is reaped without confirmation from the replicas. */
  REAP_UNCONFIRMED,
  /** The sync that confirmations share leaves the earlier writes unsynced. */
  SHARED_SYNC_SKIPS_EARLIER_WRITES,
  /** A replica merges the records and hints of a node that the ring has removed. */
  FORMER_MEMBER_PASSES_FENCE,
  /** No node stores hints. */
  NO_FALLBACKS,
  /** A merge of a value and a concurrent delete keeps only the value. */
  MERGE_DROPS_A_TOMBSTONE,
  /** A write without a context supersedes a tombstone that has a value as sibling. */
  BLIND_WRITE_COVERS_A_TOMBSTONE_BESIDE_A_VALUE,
  /** A read repair omits a sibling. */
  READ_DROPS_A_SIBLING,
  /** The "not found" of a node with a new disk counts before it is repaired. */
  WIPED_REPLICA_IS_VERIFIED,
  /** A node follows every jump of the machine's clock. */
  FOLLOW_MACHINE_CLOCK,
  /** A node serves all requests although no peer confirms its time. */
  SERVE_WITH_DISPUTED_TIME,
  /** A member that reaches no other one takes its clock for right. */
  LONELY_MEMBER_TRUSTS_ITS_CLOCK,
  /** The members that respond confirm a time, although they are no majority. */
  MINORITY_CONFIRMS_ITS_CLOCKS,
  /** A node does not look for missing members at its seeds. */
  ASK_NO_SEEDS,
  /** A node continues with a disk from before a tombstone was reaped. */
  OUTDATED_DISK_COUNTS,
  /** A request fails instead of asking nodes that seem to be down. */
  IGNORE_SUSPECTED_NODES,
  /** After a lower {@code n_val}, deletes and reaping ignore the former replicas of a key. */
  IGNORE_FORMER_REPLICAS,
  /** An increment is sent to the next coordinator after a timeout. */
  REPEAT_INCREMENTS,
  /** The replica that runs a copy of a request gives it a time and a name of its own. */
  EACH_COPY_HAS_ITS_OWN_IDENTITY,
  /** A replica does not report that it keeps a later write in place of a new one. */
  REPLICAS_HIDE_LATER_TIMES,
  /** A key counts as deleted only if each of its siblings is. */
  CHECK_DELETED_SIBLINGS_SEPARATELY,
  /** The scan replaces an expired map by an ordinary tombstone. */
  EXPIRED_STATE_BECOMES_TOMBSTONE,
  /** An update merges a map that has expired, unless the scan has emptied it. */
  UPDATE_REVIVES_EXPIRED_STATE,
  /** A version drops the concurrent states that end before its time, as before format 6. */
  TIME_OF_UPDATE_ENDS_STATES,
  /** An update of an expiring map drops the deletes beside it. */
  EXPIRY_DROPS_A_DELETE,
  /** A query reads one replica of each partition, as in Riak. */
  QUERY_ASKS_ONE_REPLICA,
  /** A query omits an entry that only some replicas have, and does not read its key. */
  QUERY_DROPS_DISPUTED_ENTRIES,
  /** The entries of a node with a new disk count before it is repaired. */
  UNVERIFIED_REPLICA_ANSWERS_QUERIES,
  /** A node builds no indexes after a version without them has written. */
  TRUST_ENTRIES_AFTER_EARLIER_VERSION,
  /** A write adds its entries, and deletes none. */
  WRITE_KEEPS_FORMER_ENTRIES,
  /** A replica answers from the entries that it has, whatever the declaration of the query. */
  UNBUILT_INDEX_ANSWERS,
  /** A write during the build of a declared index adds no entries of its fields. */
  WRITE_MISSES_DECLARATION,
  /** The read of a batch counts a replica that it has not asked as one that agrees. */
  BATCH_COUNTS_UNASKED_REPLICA,
  /** The read of an import takes the first response for that of each primary. */
  BULK_READ_TRUSTS_ONE_REPLICA,
  /** A bundle confirms the merges of a part that no vnode has performed. */
  BUNDLE_SKIPS_A_PART,
  /** A range takes an unfinished response for the end of its partition. */
  RANGE_PASSES_SHORTER_RESPONSE,
  /** A read responds after R answers, whatever its token. */
  READ_IGNORES_TOKEN,
  /** The token of a write omits the client's earlier writes. */
  TOKEN_OMITS_EARLIER_WRITES,
  /** An old token passes when all primaries have answered, although its write is still a hint. */
  TOKEN_NAMES_NO_FALLBACK,
  /** No missing version counts as reaped. */
  TOKEN_NEVER_AGES,
  /** A new replica does not compare its data after it has fenced the old ones. */
  NO_COMPARISON,
  /** Queries use the ring from before a change, and the fence does not reject them. */
  QUERY_PASSES_FENCE,
  /** A partition counts for a query although its node has cleaned it up during the scan. */
  CLEANUP_DURING_SCAN_COUNTS,
  /** A renewed version ranks by the time of the renewal. */
  RENEWAL_TAKES_NEW_TIME,
  /** A delete writes nothing if its read has found a tombstone. */
  DELETE_TRUSTS_A_TOMBSTONE,
  /** What a read has shown counts as stored by a write quorum. */
  CONFIRMATION_WRITES_NOTHING,
  /** The disk ignores the sync of a vote. */
  VOTES_NOT_SYNCED,
  /** A start finds the ceiling 0. */
  PROMISES_LOST_AT_START,
  /** A replica with a new disk votes at once. */
  EMPTY_DISK_VOTES,
  /** An enrolment does not wait for the end of open phases. */
  ENROLMENT_WITHOUT_WAIT,
  /** An enrolment takes 0 for the promises of the other replicas. */
  ENROLMENT_WITHOUT_PROMISES,
  /** A replica reports every record as voted. */
  COPY_COUNTS_AS_VOTE,
  /** An old replica confirms a fence and does not set it. */
  NO_FENCE,
  /** A change of the ring ignores the replicas beyond its N. */
  NO_FENCE_OF_FURTHER_REPLICAS,
  /** A write whose proposal had no majority begins again as a new one. */
  RETRY_FORGETS_PROPOSAL,
  /** A batch of changes takes its own proposal for an earlier revision. */
  BATCH_REAPPLIES_OWN_PROPOSAL,
  /** A proposal without the entry of a coordinator counts as one that is not built on its own. */
  WRITERS_WITHOUT_FLOOR,
  /** A coordinator that finds its entry among the writers responds before a majority accepts. */
  OWN_ENTRY_WITHOUT_VOTE,
  /**
   * No response takes any time by the clock of the judgment, and it keeps no penalty, so no node is
   * late.
   */
  LATENESS_IGNORED,
  /** A coordinator takes the tombstone of an expired value for chosen. */
  EXPIRY_WITHOUT_VOTE,
  /** A replica reports a vote whose sync is under way. */
  VOTE_REPORTED_BEFORE_SYNC,
  /** A replica continues to vote after damage. */
  DAMAGE_KEEPS_VOTER_ENTRY,
  /** A conditional write is a read, the checks and a plain write, as in version 0.6.0. */
  READ_THEN_WRITE,
  /** No replica promises a ballot. Each one accepts a proposal that has seen its record. */
  REPLICAS_CHECK_ALONE,
  /** A replica accepts a proposal although it has promised a higher ballot. */
  RESERVATION_WITHOUT_FENCE,
  /** A proposal ranks by its own time, as a plain write does. */
  RANK_BY_TIME_OF_REQUEST,
  /** Chance orders the proposals that follow one plain write. */
  RANK_WITHOUT_BALLOT,
  /** The rank of a proposal ignores the tombstones that were reaped. */
  NO_HORIZON,
  /** A replica neither rejects a lower horizon nor adopts a higher one. */
  HORIZON_WITHOUT_FENCE,
  /** A replica that has joined reports no record until it has accepted a proposal. */
  NEW_REPLICA_WITHOUT_RECORDS,
  /** An unknown outcome is reported as a failed check. */
  REFUSAL_AFTER_PROPOSAL,
  /** With siblings, a proposal is superseded by each higher ballot. */
  BALLOT_COVERS_ALL_LOWER,
  /** With siblings, a proposal is superseded only by a version that has read it. */
  BALLOT_COVERS_NONE,
  /** A log has only the versions that its own node has created or expired. */
  ONLY_COORDINATOR_LOGS,
  /** The replacement of an expired value has no entry. */
  EXPIRY_NOT_LOGGED,
  /** Each start has the same number. */
  POSITION_WITHOUT_START,
  /** A new log has the id of the old one. */
  LOG_WITHOUT_ID,
  /** A response ends after a position that is taken and not yet submitted. */
  READS_PAST_OPEN_NUMBER,
  /** No number of lost logs causes 410. */
  IGNORES_LOST_LOGS,
  /** A response does not report trimming. */
  IGNORES_TRIMMING,
  /** A response does not report that its log still lacks keys of its node. */
  IGNORES_REFILL,
  /** A page omits a key that it cannot read, and passes its entries. */
  SKIPS_UNREADABLE_KEY,
  /** The first replica that responds decides an event. */
  EVENT_FROM_ONE_REPLICA,
  /** An old cursor trusts the logs of nodes that have joined since. */
  IGNORES_JOINED_NODES;

  /** The name on the command line. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
