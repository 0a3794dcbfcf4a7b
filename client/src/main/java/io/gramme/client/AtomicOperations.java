package io.gramme.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.hc.core5.http.Header;

/**
 * The operations that read a key and then write it. Those that return a revision need a consistent
 * type, and write only after a read has shown that the bucket has one.
 *
 * @param <T> the type of the values
 */
record AtomicOperations<T>(BucketOperations<T> bucket, RequestExecutor requests) {

  private static final int MAX_MERGES = 3;

  Optional<Found<T>> create(Name key, T value, EncodedWrite write) {
    Response read = consistent(bucket.read(key));
    return read.isNotFound() ? put(Condition.absent(), key, value, write) : Optional.empty();
  }

  Optional<Found<T>> replace(Name key, T value, EncodedWrite write, Found<T> read) {
    if (read.isEmpty()) return create(key, value, write);
    if (read.revision() == 0) throw notConsistent();
    return put(Condition.unchanged(read), key, value, write);
  }

  T update(Name key, T initial, UnaryOperator<T> change) {
    return update(key, initial, change, read -> false);
  }

  /**
   * Repeats read and write until one holds. Only a write that has certainly changed nothing is
   * followed by another, so at most one result of {@code change} is stored.
   *
   * @param isPlain whether the write after a read has no condition
   */
  T update(Name key, T initial, UnaryOperator<T> change, Predicate<Response> isPlain) {
    long begun = System.nanoTime();
    int merges = 0;
    for (int attempts = 1; ; attempts++) {
      long attemptBegun = System.nanoTime();
      Response read = bucket.read(key);
      Found<T> found = bucket.found(read);
      T value = change.apply(found.value().orElse(initial));
      EncodedWrite write = bucket.encodedUpdate(value, read);
      if (!isPlain.test(read)) {
        if (bucket.putIf(Condition.unchanged(found), key, write)) return value;
        pause(attempts, attemptBegun, begun);
        continue;
      }
      try {
        bucket.put(key, write, found.context());
        return value;
      } catch (TooManySiblingsException e) {
        // The next read returns a context that covers all current siblings.
        if (++merges == MAX_MERGES) throw e;
      }
    }
  }

  private void pause(int attempts, long attemptBegun, long begun) {
    long now = System.nanoTime();
    Optional<Duration> pause =
        requests
            .contention()
            .pause(
                Duration.ofNanos(now - attemptBegun),
                Duration.ofNanos(now - begun),
                ThreadLocalRandom.current().nextDouble());
    if (pause.isEmpty())
      throw new ConflictException("other clients changed the key in all " + attempts + " attempts");
    requests.pause(pause.get());
  }

  private Optional<Found<T>> put(Condition condition, Name key, T value, EncodedWrite write) {
    return bucket.confirmation(condition, key, write).map(it -> written(value, write, it));
  }

  /** What a read would return directly after a write. */
  private Found<T> written(T value, EncodedWrite write, Response confirmation) {
    List<IndexEntry> entries = new ArrayList<>();
    for (Header header : write.indexHeaders())
      entries.addAll(IndexHeaders.entries(header.getName(), header.getValue()));
    return new Found<>(
        List.of(value),
        new Context(confirmation.context().encoded(), entries),
        EncodedValues.left(confirmation.header(EncodedValues.EXPIRES_IN)),
        Resolver.refusing(),
        confirmation.revision());
  }

  /** The response to a read, if it has succeeded in a bucket of a consistent type. */
  private Response consistent(Response read) {
    EncodedValues.of(read);
    if (!read.isConsistent()) throw notConsistent();
    return read;
  }

  private RefusedRequestException notConsistent() {
    return new RefusedRequestException(
        "the bucket type "
            + bucket.name().type()
            + " is not consistent, so a write has no revision; use putIfAbsent or putIfUnchanged,"
            + " or create a type with gramme_consistent=true");
  }
}
