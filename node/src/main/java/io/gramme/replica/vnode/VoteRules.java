package io.gramme.replica.vnode;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Proposals;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;

/**
 * The decisions of a Paxos acceptor about one key (Lamport 1998). They are pure.
 *
 * @param record the stored record. Its ballot counts as a promise, also if it is a copy
 * @param promise the promise for the key
 */
record VoteRules(LocalRecord record, long promise) {

  /** The number that a new ballot must exceed. */
  long highest() {
    return Math.max(promise, ballotOf(record));
  }

  /** The highest ballot that a record has or has seen; 0 if no round has written its key. */
  static long ballotOf(LocalRecord record) {
    return Math.max(Ballots.ballotOf(record.siblings()), Proposals.ballotOf(record.siblings()));
  }

  /** Each ballot is promised once, so at most one coordinator gets a majority for it. */
  boolean canPromise(long ballot) {
    return ballot > highest();
  }

  boolean canAccept(long ballot) {
    return ballot >= highest();
  }

  /**
   * The record with a proposal. That of a consistent key is a vote, and that of a conditional write
   * merges as any write. Earlier replicas of the key stay in its policy.
   */
  LocalRecord accepted(Version proposal, ReplicationPolicy policy, long permit) {
    return policy.isConsistent()
        ? LocalRecord.ofVote(proposal, permit, policy.merge(record.policy()))
        : RecordRules.merged(record, Siblings.of(proposal), policy, MergeCause.WRITE).record();
  }

  /** Whether the record is no copy. A key without a record counts as voted. */
  boolean isVoted(long permit) {
    return record.siblings().isEmpty() || record.isVote(permit);
  }
}
