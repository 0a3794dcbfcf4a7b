package io.gramme.cli.copy.records;

import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectPath;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import io.gramme.service.bulk.Range;
import java.util.Optional;
import org.apache.hc.core5.http.HttpStatus;

/**
 * The ranges of one bucket, for one pass over it. They are only a faster way: after a failure, or
 * if they omit too many keys, there are no more, and the command lists the keys. Thread-safe.
 */
public final class RingRanges {

  /** In a bucket with fewer keys for each partition, a list needs fewer requests. */
  private static final int MIN_KEYS = 16;

  /** The read of an omitted key takes about as long as this number of listed keys. */
  private static final int KEYS_PER_OMITTED = 32;

  /** So many omitted keys are always acceptable. */
  private static final int FREE_OMITTED = 16;

  /** Sends a request once. */
  public interface Sender {
    ObjectResponse send(ObjectRequest request) throws NodeUnreachableException;
  }

  /** The number of partitions, and an estimate of the keys from one of them. */
  public record Size(int partitions, long keys) {
    public static final String UNIT = "keys (estimated)";
  }

  private final Sender sender;
  private final String path;
  private long keys;
  private long omitted;
  private long deleted;
  private boolean isCountExact = true;
  private boolean hasFailed;

  public RingRanges(Sender sender, ObjectPath bucket) {
    this.sender = sender;
    this.path = bucket.bucketsPath() + "/" + bucket.bucket() + "/ranges";
  }

  /**
   * The first range of partition 0; empty unless ranges are available, and worth their requests.
   */
  Optional<Range> first(Blob after) {
    return read(0, after).filter(it -> !it.isEnd() || it.entries().size() >= MIN_KEYS);
  }

  /** The size of the bucket; empty like {@link #first}. */
  public Optional<Size> size() {
    long count = 0;
    for (var range = first(Blob.EMPTY); range.isPresent(); range = read(0, range.get().last())) {
      int partitions = range.get().partitions();
      count += range.get().entries().size();
      if (range.get().isEnd()) return Optional.of(new Size(partitions, count * partitions));
    }
    return Optional.empty();
  }

  /** The range after a name; empty if the command must list the keys. */
  Optional<Range> read(int partition, Blob after) {
    return exchange("GET", partition, after);
  }

  /** Deletes the values of a range, and returns the rest of it like {@link #read}. */
  public Optional<Range> delete(int partition, Blob after) {
    return exchange("DELETE", partition, after);
  }

  /** The number of deletes that a quorum has stored. */
  public synchronized long deleted() {
    return deleted;
  }

  /** False if a failed request may have deleted further keys. */
  public synchronized boolean isCountExact() {
    return isCountExact;
  }

  private Optional<Range> exchange(String method, int partition, Blob after) {
    if (!isUseful()) return Optional.empty();
    String query = "?partition=" + partition + "&after=" + PercentCode.encode(after);
    boolean isDelete = method.equals("DELETE");
    try {
      ObjectResponse response = sender.send(ObjectRequest.of(method, path + query));
      if (response.isDone()) return onRange(Range.fromBytes(response.body()), response);
      return onFailure(isDelete && response.status() >= HttpStatus.SC_SERVER_ERROR);
    } catch (NodeUnreachableException | MalformedBytesException e) {
      return onFailure(isDelete);
    }
  }

  private synchronized boolean isUseful() {
    return !hasFailed && omitted <= FREE_OMITTED + keys / KEYS_PER_OMITTED;
  }

  private synchronized Optional<Range> onRange(Range range, ObjectResponse response) {
    long count = response.header("x-gramme-deleted").map(Long::parseLong).orElse(0L);
    deleted += count;
    keys += count + range.entries().size();
    omitted += range.omitted();
    if (response.header("x-gramme-certain").equals(Optional.of("false"))) return onFailure(true);
    return isUseful() ? Optional.of(range) : Optional.empty();
  }

  private synchronized Optional<Range> onFailure(boolean mayHaveDeleted) {
    hasFailed = true;
    isCountExact &= !mayHaveDeleted;
    return Optional.empty();
  }
}
