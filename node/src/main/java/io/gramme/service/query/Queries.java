package io.gramme.service.query;

import io.gramme.core.index.Query;
import io.gramme.core.index.TermEntry;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Quorum;
import io.gramme.documents.ErrorReason;
import io.gramme.request.coordination.Refusal;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/**
 * Finds keys by index, in pages. The caller requests each page, so that nothing is read ahead of a
 * slow client.
 *
 * <p>Thread-safe. A page has the guarantee of a read with {@code pr} = R for each key, or it fails.
 * It is no snapshot. Every stage completes normally, at the latest shortly after the timeout.
 */
public interface Queries {

  /** The maximum number of entries in a page. */
  int MAX_ENTRIES = 10_000;

  /** A page ends when its entries reach this size, 1 MiB. */
  long MAX_PAGE_BYTES = 1 << 20;

  /** The place of a page among those that one request of a client needs. */
  enum Turn {
    /** It starts at once, like a read. */
    FIRST,
    /** It is background work, and waits for a slice. */
    LATER
  }

  /**
   * The parameters of one page.
   *
   * @param after the last entry of the page before; {@link TermEntry#START} for the first page
   * @param max maximum number of entries, 1 to {@link #MAX_ENTRIES}
   * @param r number of primaries of each partition that must respond
   */
  record PageRequest(Query query, TermEntry after, int max, Quorum r, Duration timeout, Turn turn) {

    public PageRequest {
      if (max < 1 || max > MAX_ENTRIES)
        throw new IllegalArgumentException(max + " entries; a page has 1 to " + MAX_ENTRIES);
    }

    PageRequest withTimeout(Duration other) {
      return new PageRequest(query, after, max, r, other, turn);
    }
  }

  /** The result of a request for a page. */
  sealed interface Outcome {}

  /**
   * The next entries, by term and then by key, in the order of the query. The limit of bytes or the
   * timeout can end a page before it is full.
   *
   * @param isEnd whether it is known that no entry follows. Otherwise the page has at least one
   */
  record Page(List<TermEntry> entries, boolean isEnd) implements Outcome {

    public Page {
      entries = List.copyOf(entries);
    }
  }

  /**
   * Some partitions have too few replicas that can respond.
   *
   * @param required the R of the query
   * @param obstacles the replicas of these partitions that do not count; none if the ring has fewer
   *     than R members
   */
  record Insufficient(
      SortedSet<Integer> partitions, int required, SortedMap<Obstacle, SortedSet<NodeId>> obstacles)
      implements Outcome {

    public Insufficient {
      partitions = Collections.unmodifiableSortedSet(new TreeSet<>(partitions));
      obstacles = Collections.unmodifiableSortedMap(new TreeMap<>(obstacles));
    }

    /** The reason for programs. */
    public ErrorReason reason() {
      return obstacles.containsKey(Obstacle.BUILDING)
          ? ErrorReason.INDEX_BUILDING
          : ErrorReason.NO_QUORUM;
    }

    /** The error for a client: Riak's name for it, the partitions, and the causes. */
    public String text() {
      return Shortage.text(this);
    }
  }

  /**
   * A retry cannot help: the range has a term that is too long for the expression, or a value
   * exceeds the limits of the declared index.
   *
   * @param text the error for a client
   */
  record Unanswerable(String text) implements Outcome {}

  /** The request failed for another reason. */
  record Refused(Refusal why) implements Outcome {}

  /**
   * Reads a page. The bucket type must exist. To stop the read, the caller cancels the stage as a
   * {@link java.util.concurrent.CompletableFuture}.
   */
  CompletionStage<Outcome> page(PageRequest request);
}
