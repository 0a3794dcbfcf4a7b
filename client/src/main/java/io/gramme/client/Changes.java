package io.gramme.client;

import java.util.List;

/**
 * A page of the change feed of a bucket.
 *
 * @param changes each key at most once
 * @param cursor the position after this page, which is valid on every node. Store it only after the
 *     changes are processed
 * @param isComplete whether the page has reached the end of the change log of every member. It is
 *     false while a member is unreachable. The next request uses {@code cursor} in either case
 * @param <T> the type of the values
 */
public record Changes<T>(List<Change<T>> changes, String cursor, boolean isComplete) {

  /** The highest number of keys in a page. */
  public static final int MAX_CHANGES = 1_000;

  /** Copies the list. */
  public Changes {
    changes = List.copyOf(changes);
  }
}
