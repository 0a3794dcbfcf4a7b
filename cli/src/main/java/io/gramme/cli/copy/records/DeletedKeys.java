package io.gramme.cli.copy.records;

import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.ObjectPath;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.session.StoppedException;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeEntry;
import io.gramme.service.bulk.Range;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.hc.core5.http.HttpStatus;

/**
 * The deleted keys of a bucket. No list returns them, even if a failed delete has reached only one
 * replica. A command that deletes what it lists therefore has the ring confirm them.
 *
 * @param ring sends a request, and retries it while the ring is unavailable; thread-safe
 */
public record DeletedKeys(Function<ObjectRequest, ObjectResponse> ring, ObjectPath bucket) {

  private record Start(int partition, Blob after) {}

  private record Confirmed(int partition, Range rest) {}

  /**
   * Brings each delete to the write quorum of the bucket.
   *
   * @param prefix the beginning of the names; empty for all
   * @param others receives, on this thread, the names with a value or an unconfirmed delete
   * @throws StoppedException if the ring cannot read a range
   */
  public void confirm(Blob prefix, Consumer<List<Blob>> others) {
    Start first = new Start(0, before(prefix));
    Deque<Start> starts = new ArrayDeque<>();
    Consumer<Confirmed> passOn =
        done -> {
          Range rest = done.rest();
          others.accept(
              rest.entries().stream()
                  .map(RangeEntry::name)
                  .filter(it -> begins(it, prefix))
                  .toList());
          if (!rest.isEnd() && (rest.last().compareTo(prefix) < 0 || begins(rest.last(), prefix)))
            starts.add(new Start(done.partition(), rest.last()));
        };
    Range range = rangeOf(send(first));
    passOn.accept(new Confirmed(0, range));
    for (int partition = 1; partition < range.partitions(); partition++)
      starts.add(new Start(partition, first.after()));
    try (var work = new OrderedWork<>(passOn)) {
      while (!starts.isEmpty()) {
        Start start = starts.remove();
        work.submit(() -> new Confirmed(start.partition(), rangeOf(send(start))));
        if (starts.isEmpty()) work.finish();
      }
    }
  }

  private ObjectResponse send(Start start) {
    return ring.apply(
        ObjectRequest.of(
            "GET",
            "%s/%s/ranges?confirm=true&partition=%d&after=%s"
                .formatted(
                    bucket.bucketsPath(),
                    bucket.bucket(),
                    start.partition(),
                    PercentCode.encode(start.after()))));
  }

  private Range rangeOf(ObjectResponse response) {
    // A node of 0.6.0 cannot confirm. It treats the request as a read, which can return this.
    if (response.status() == HttpStatus.SC_CONFLICT) return new Range(0, List.of(), Blob.EMPTY);
    String failure = "The deletes in the bucket " + bucket + " cannot be confirmed";
    if (!response.isDone()) throw StoppedException.of(failure, response.refusal());
    try {
      return Range.fromBytes(response.body());
    } catch (MalformedBytesException e) {
      throw new StoppedException(Exit.REFUSED, failure + ": " + e.getMessage());
    }
  }

  /** A name shortly before all that begin with a prefix. */
  private static Blob before(Blob prefix) {
    if (prefix.size() == 0) return prefix;
    int last = prefix.size() - 1;
    if (prefix.bytes()[last] == 0) return Blob.wrap(Arrays.copyOf(prefix.bytes(), last));
    byte[] name = Arrays.copyOf(prefix.bytes(), Math.min(last + 2, Key.MAX_NAME_BYTES));
    name[last]--;
    Arrays.fill(name, last + 1, name.length, (byte) 0xFF);
    return Blob.wrap(name);
  }

  private static boolean begins(Blob name, Blob prefix) {
    int size = prefix.size();
    return name.size() >= size && Arrays.equals(name.bytes(), 0, size, prefix.bytes(), 0, size);
  }
}
