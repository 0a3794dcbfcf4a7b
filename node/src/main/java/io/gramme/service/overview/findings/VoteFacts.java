package io.gramme.service.overview.findings;

import java.util.List;

/**
 * The replicas that do not vote, apart from those of members that are down.
 *
 * @param enrolling the ids of the serving members that do not vote in some of their partitions
 * @param partitions the number of partitions in which one of them does not vote
 * @param awaited the ids of the members that one of them needs for its enrolment, and does not
 *     reach
 * @param paused the ids of those whose enrolment is the end of a paused transfer
 * @param afterRemoval the requests that fail because a quorum group consists of removed members
 * @param withoutMajority the number of partitions in which conditional writes fail, also because
 *     members are down
 */
public record VoteFacts(
    List<String> enrolling,
    int partitions,
    List<String> awaited,
    List<String> paused,
    FailingRequests afterRemoval,
    int withoutMajority) {

  /** Every replica votes, or no request needs votes. */
  public static final VoteFacts NONE =
      new VoteFacts(List.of(), 0, List.of(), List.of(), FailingRequests.NONE, 0);

  public VoteFacts {
    enrolling = List.copyOf(enrolling);
    awaited = List.copyOf(awaited);
    paused = List.copyOf(paused);
  }

  /** The sentence about conditional writes, after a space; empty if they succeed. */
  String effect() {
    return withoutMajority == 0
        ? ""
        : " Conditional writes and renewals fail in "
            + new Count(withoutMajority, "partition")
            + ".";
  }

  /** For example {@code n2 does not vote yet in 64 partitions.} */
  String sentence() {
    return Names.first(enrolling)
        + (enrolling.size() == 1 ? " does" : " do")
        + " not vote yet in "
        + new Count(partitions, "partition")
        + ".";
  }
}
