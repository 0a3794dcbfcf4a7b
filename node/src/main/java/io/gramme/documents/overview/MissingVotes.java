package io.gramme.documents.overview;

import java.util.List;

/**
 * The partitions in which a member does not vote on consistent keys yet.
 *
 * @param partitions their numbers; empty if all its replicas vote
 * @param sinceMillis in milliseconds since 1970; 0 if there are none, or if the time is unknown
 */
public record MissingVotes(List<Integer> partitions, long sinceMillis) {

  public MissingVotes {
    partitions = List.copyOf(partitions);
  }
}
