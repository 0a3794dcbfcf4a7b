package io.gramme.service.listing;

import io.gramme.core.codec.BucketLine;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.request.coordination.Refusal;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Lists keys and buckets in pages. The caller requests each page, so that nothing is read ahead of
 * a slow client.
 *
 * <p>Thread-safe. A page shows one replica of each partition at about the time of the read. It may
 * lack concurrent writes, and records that only other replicas or hints store. Listings are
 * background work, so that requests for single keys come first. Every stage completes normally, at
 * the latest shortly after the timeout.
 */
public interface Listing {

  /** Maximum number of names in a page. */
  int MAX_NAMES = 10_000;

  /**
   * A page ends when its names reach this size, 256 KiB. The last reply of a replica can exceed it.
   */
  long MAX_NAME_BYTES = 256 << 10;

  /** The content of a listing. */
  sealed interface Subject {
    /** The bucket type. */
    String type();
  }

  /**
   * The keys of a bucket, partition by partition, in the order of their bytes in each.
   *
   * @param needsQuorum whether the list is complete only with the guarantee of a query; see {@link
   *     QuorumListing}
   */
  record Keys(Bucket bucket, boolean needsQuorum) implements Subject {

    /** A list from one replica of each partition. */
    public Keys(Bucket bucket) {
      this(bucket, false);
    }

    @Override
    public String type() {
      return bucket.type();
    }
  }

  /**
   * The buckets of a type that store any keys, in the order of their bytes.
   *
   * @param needsQuorum whether each partition is read from a quorum of its primaries, and from at
   *     least as many as a query of any bucket reads. The list then has every bucket with a key
   *     that a quorum has stored
   */
  record BucketNames(String type, boolean needsQuorum) implements Subject {

    /** A list from one replica of each partition. */
    public BucketNames(String type) {
      this(type, false);
    }
  }

  /**
   * The {@link BucketLine}s of a type in their order, from the quorums of {@link BucketNames}. One
   * page replaces a query for each of hundreds of small buckets. It needs a ring that writes format
   * 6.
   */
  record SmallBuckets(String type) implements Subject {}

  /**
   * A position in a listing. It is valid on every node.
   *
   * @param partition the next partition to read; 0 for a listing of buckets
   * @param after the last name of the page before; {@link Blob#EMPTY} at the start
   * @param isWhole whether all partitions so far were read from a verified replica
   */
  record Position(int partition, Blob after, boolean isWhole) {

    /** The start of a listing. */
    public static final Position START = new Position(0, Blob.EMPTY, true);

    private static final int FORM = 1;

    public Position {
      if (partition < 0) throw new IllegalArgumentException("partition " + partition);
    }

    /** The position as a text of letters, digits, {@code -} and {@code _}. */
    public String text() {
      ByteWriter out = ByteWriter.growing(16 + after.size());
      out.writeByte(FORM).writeVarLong(partition).writeBoolean(isWhole).writeRaw(after.bytes());
      return Base64.getUrlEncoder().withoutPadding().encodeToString(out.toByteArray());
    }

    /** Parses the result of {@link #text}; empty for any other text. */
    public static Optional<Position> parse(String text) {
      try {
        ByteReader in = ByteReader.of(Base64.getUrlDecoder().decode(text));
        if (in.readByte() != FORM) return Optional.empty();
        long partition = in.readVarLong();
        if (partition > Integer.MAX_VALUE) return Optional.empty();
        boolean isWhole = in.readBoolean();
        return Optional.of(new Position((int) partition, in.readRest(), isWhole))
            .filter(it -> it.after.size() <= Bucket.MAX_NAME_BYTES);
      } catch (IllegalArgumentException | MalformedBytesException e) {
        return Optional.empty();
      }
    }
  }

  /** The result of a request for a page. */
  sealed interface Outcome {}

  /**
   * The next names.
   *
   * @param next start of the next page
   * @param isEnd whether this is the last page
   * @param uncovered partitions without a reachable verified replica; the page has the names from
   *     an unverified replica, if there is one
   */
  record Page(List<Blob> names, Position next, boolean isEnd, List<Integer> uncovered)
      implements Outcome {
    public Page {
      names = List.copyOf(names);
      uncovered = List.copyOf(uncovered);
    }
  }

  /** The request failed. */
  record Refused(Refusal why) implements Outcome {}

  /**
   * Reads a page. To stop the read, the caller cancels the stage as a {@link
   * java.util.concurrent.CompletableFuture}.
   *
   * @param subject the bucket type must exist
   * @param from end of the page before
   * @param max maximum number of names, 1 to {@link #MAX_NAMES}; a page of long names has fewer
   */
  CompletionStage<Outcome> page(Subject subject, Position from, int max, Duration timeout);
}
