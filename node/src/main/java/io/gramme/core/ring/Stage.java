package io.gramme.core.ring;

/**
 * The progress of a partition's move from its old replicas S to its new replicas T. S(n) and T(n)
 * are the first n nodes of the old and the new preference list.
 *
 * <p>Coordinators observe a new stage at different times. Adjacent stages are safe together: they
 * share a quorum group in which every read overlaps every write, if R + W exceeds N. PENDING and
 * SETTLED together are not safe. Before a partition settles, each participating node of S is
 * therefore fenced: it rejects requests with the stamp of the pending stage.
 */
public enum Stage {
  /** Only S(n) counts for reads and writes. The new replicas receive all writes as learners. */
  PENDING,
  /**
   * Each request needs its quorum in S(n) and also in T(n) (the joint quorums of Raft: Ongaro and
   * Ousterhout 2014, §6).
   */
  JOINT,
  /** Only T(n) counts. */
  SETTLED
}
