package io.gramme.core.causality;

/** The resolution of concurrent versions (Dynamo §2.3, §4.4). Records contain the ordinal. */
public enum Reconciliation {
  /** All versions stay until a client merges them. */
  KEEP_SIBLINGS,
  /** The newest version stays. Each discarded version is counted. */
  LAST_WRITE_WINS,
  /**
   * The proposal with the highest {@linkplain Ballots ballot} stays. Ordinary versions reach a
   * consistent type only from a restore, or from a type that was created under its name at the same
   * time. They never replace a proposal, whatever their times and pasts.
   */
  HIGHEST_BALLOT;

  /** The versions that stay of those of two replicas. */
  public Siblings merge(Siblings one, Siblings other) {
    boolean hasProposal =
        this == HIGHEST_BALLOT && (Ballots.ballotOf(one) > 0 || Ballots.ballotOf(other) > 0);
    return hasProposal
        ? Ballots.proposalOf(one).merge(Ballots.proposalOf(other))
        : resolve(one.merge(other));
  }

  /** The resolution for two replicas that differ: the one that protects more versions. */
  Reconciliation stricter(Reconciliation other) {
    return this == LAST_WRITE_WINS || other == HIGHEST_BALLOT ? other : this;
  }

  /** The versions that stay. Siblings of a convergent data type are parts of one value. */
  public Siblings resolve(Siblings siblings) {
    if (this == KEEP_SIBLINGS || siblings.size() < 2) return siblings;
    if (this == HIGHEST_BALLOT && Ballots.ballotOf(siblings) > 0)
      return Ballots.proposalOf(siblings);
    return siblings.dataType().isEmpty() ? siblings.newest() : siblings;
  }

  /**
   * What a reader receives of stored versions. A record can have siblings from a time when its
   * bucket kept them. The result hides these, but has seen them, so a write that is derived from it
   * supersedes them at each replica.
   */
  public Siblings forReader(Siblings stored) {
    Siblings resolved = resolve(stored);
    return this == LAST_WRITE_WINS && resolved != stored
        ? stored.newestFor(stored.seen())
        : resolved;
  }
}
