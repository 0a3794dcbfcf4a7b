package io.gramme.replica.vnode;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Version;

/**
 * The decisions of a Paxos acceptor about one key (Lamport 1998). They are pure.
 *
 * @param record the stored record. Its ballot counts as a promise, also if it is a copy
 * @param promise the promise for the key
 */
record VoteRules(LocalRecord record, long promise) {

  /** The number that a new ballot must exceed. */
  long highest() {
    return Math.max(promise, Ballots.ballotOf(record.siblings()));
  }

  /** Each ballot is promised once, so at most one coordinator gets a majority for it. */
  boolean canPromise(long ballot) {
    return ballot > highest();
  }

  boolean canAccept(long ballot) {
    return ballot >= highest();
  }

  /** The record with a vote for a proposal. Earlier replicas of the key stay in its policy. */
  LocalRecord accepted(Version proposal, int replicas, long permit) {
    var policy = new ReplicationPolicy(replicas, Reconciliation.HIGHEST_BALLOT);
    return LocalRecord.ofVote(proposal, permit, policy.merge(record.policy()));
  }

  /** Whether the record is no copy. A key without a record counts as voted. */
  boolean isVoted(long permit) {
    return record.siblings().isEmpty() || record.isVote(permit);
  }
}
