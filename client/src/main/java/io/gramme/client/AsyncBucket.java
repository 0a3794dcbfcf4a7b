package io.gramme.client;

import java.time.Duration;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A bucket whose operations return immediately. Each works like the operation of {@link Bucket}
 * with the same name. Its future fails with the exceptions of that operation. Immutable and
 * thread-safe.
 *
 * <p>Functions that are chained to a future run on a thread of the client, unless they specify
 * another.
 *
 * @param <T> the type of the values
 */
public final class AsyncBucket<T> {

  private final OperationRunner runner;
  private final BucketOperations<T> operations;

  AsyncBucket(OperationRunner runner, BucketOperations<T> operations) {
    this.runner = runner;
    this.operations = operations;
  }

  /** Like {@link Bucket#get(Name)}. */
  public CompletableFuture<Found<T>> get(Name key) {
    return runner.later(() -> operations.get(key));
  }

  /** Like {@link Bucket#watch(Name, Found, Duration)}. It occupies a thread while it waits. */
  public CompletableFuture<Found<T>> watch(Name key, Found<T> known, Duration wait) {
    WaitingOperations.check(wait);
    return runner.later(() -> operations.waiting().watch(key, known, wait));
  }

  /** Like {@link Bucket#changes}. It occupies a thread while it waits. */
  public CompletableFuture<Changes<T>> changes(String cursor, int max, Duration wait) {
    WaitingOperations.check(max, wait);
    return runner.later(() -> operations.waiting().changes(cursor, max, wait));
  }

  /** Like {@link Bucket#put(Name, Object, Context)}. */
  public CompletableFuture<Void> put(Name key, T value, Context seen) {
    return encoded(
        value,
        seen,
        write -> {
          operations.put(key, write, seen);
          return null;
        });
  }

  /** Like {@link Bucket#putIfAbsent(Name, Object)}. */
  public CompletableFuture<Boolean> putIfAbsent(Name key, T value) {
    return encoded(value, Context.NONE, write -> operations.putIf(Condition.absent(), key, write));
  }

  /** Like {@link Bucket#putIfUnchanged(Name, Object, Found)}. */
  public CompletableFuture<Boolean> putIfUnchanged(Name key, T value, Found<T> read) {
    return encoded(
        value, read.context(), write -> operations.putIf(Condition.unchanged(read), key, write));
  }

  private <R> CompletableFuture<R> encoded(T value, Context seen, Function<EncodedWrite, R> send) {
    return encoded(() -> operations.encoded(value, seen), send);
  }

  /** Encodes the value before it returns, because the caller may change the value afterwards. */
  private <W, R> CompletableFuture<R> encoded(Supplier<W> encoding, Function<W, R> send) {
    W write;
    try {
      write = encoding.get();
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
    return runner.later(() -> send.apply(write));
  }

  /** Like {@link Bucket#delete(Name, Context)}. */
  public CompletableFuture<Void> delete(Name key, Context seen) {
    return runner.later(() -> {
      operations.delete(key, seen);
      return null;
    });
  }

  /** Like {@link Bucket#deleteIfUnchanged(Name, Found)}. */
  public CompletableFuture<Boolean> deleteIfUnchanged(Name key, Found<T> read) {
    return runner.later(() -> operations.deleteIf(Condition.unchanged(read), key));
  }

  /** Like {@link Bucket#update(Name, Object, UnaryOperator)}. */
  public CompletableFuture<T> update(Name key, T ifAbsent, UnaryOperator<T> change) {
    return runner.later(() -> operations.update(key, ifAbsent, change));
  }

  /** Like {@link Bucket#updateAtomically(Name, Object, UnaryOperator)}. */
  public CompletableFuture<T> updateAtomically(Name key, T initial, UnaryOperator<T> change) {
    return runner.later(() -> operations.atomic().update(key, initial, change));
  }

  /** Like {@link Bucket#createAtomically(Name, Object)}. */
  public CompletableFuture<Optional<Found<T>>> createAtomically(Name key, T value) {
    return encoded(value, Context.NONE, write -> operations.atomic().create(key, value, write));
  }

  /** Like {@link Bucket#replaceAtomically(Name, Object, Found)}. */
  public CompletableFuture<Optional<Found<T>>> replaceAtomically(Name key, T value, Found<T> read) {
    return encoded(
        value, read.context(), write -> operations.atomic().replace(key, value, write, read));
  }

  /** Like {@link Bucket#renew(Name)}. */
  public CompletableFuture<Boolean> renew(Name key) {
    return runner.later(() -> operations.patches().renew(key));
  }

  /** Like {@link Bucket#getAndRenew(Name)}. */
  public CompletableFuture<Found<T>> getAndRenew(Name key) {
    return runner.later(() -> operations.patches().getAndRenew(key));
  }

  /** Like {@link Bucket#patch(Name, Map)}. */
  public CompletableFuture<Boolean> patch(Name key, Map<String, ?> fields) {
    return encoded(
        () -> operations.patches().encoded(fields), it -> operations.patches().patch(key, it));
  }

  /** Like {@link Bucket#patchAndGet(Name, Map)}. */
  public CompletableFuture<Optional<T>> patchAndGet(Name key, Map<String, ?> fields) {
    return encoded(
        () -> operations.patches().encoded(fields),
        it -> operations.patches().patchAndGet(key, it));
  }

  /** Like {@link Bucket#increment(Name, long)}. */
  public CompletableFuture<Long> increment(Name key, long amount) {
    return runner.later(() -> operations.patches().increment(key, amount));
  }

  /**
   * Passes the results of {@link Bucket#query(Query)} to a consumer, on one thread of the client.
   * It reads the next page when the consumer has returned from the last result of a page.
   *
   * @return completes after the last result. Cancelling it ends the query
   */
  public CompletableFuture<Void> query(Query query, Consumer<? super Match> consumer) {
    MatchSequence.Pages pages = (max, from) -> operations.listings().query(query, max, from);
    return forEach(MatchSequence.stream(pages), consumer);
  }

  /** Passes on the results of {@link Bucket#queryValues}, like {@link #query(Query, Consumer)}. */
  public CompletableFuture<Void> queryValues(
      Query query, Consumer<? super ValueMatch<T>> consumer) {
    Stream<ValueMatch<T>> results =
        MatchSequence.of((max, from) -> operations.listings().values(operations, query, max, from));
    return forEach(results, consumer);
  }

  private <R> CompletableFuture<Void> forEach(Stream<R> results, Consumer<? super R> consumer) {
    AtomicBoolean isEnded = new AtomicBoolean();
    CompletableFuture<Void> all =
        runner.later(() -> {
          Iterator<R> matches = results.iterator();
          while (!isEnded.get() && matches.hasNext()) consumer.accept(matches.next());
          return null;
        });
    all.whenComplete((none, failure) -> isEnded.set(true));
    return all;
  }

  /** Like {@link Bucket#query(Query, int, String)}. */
  public CompletableFuture<MatchPage> query(Query query, int max, String continuation) {
    MatchPage.checkSize(max);
    return runner.later(() -> operations.listings().query(query, max, continuation));
  }

  /** Like {@link Bucket#keys(int, String)}. */
  public CompletableFuture<KeyPage> keys(int max, String continuation) {
    KeyPage.checkSize(max);
    return runner.later(() -> operations.listings().keys(max, continuation));
  }

  /** Like {@link Bucket#count}. */
  public CompletableFuture<Long> count(Query query) {
    return runner.later(() -> operations.listings().count(query));
  }

  /** Like {@link Bucket#declareIndex}. It occupies a thread while it waits. */
  public CompletableFuture<Boolean> declareIndex(String index, String field, Duration wait) {
    String name = IndexEntry.checkedName(index);
    return runner.later(() -> operations.indexes().declare(name, field, wait));
  }

  /** Like {@link Bucket#declaredIndexes}. */
  public CompletableFuture<Map<String, String>> declaredIndexes() {
    return runner.later(() -> operations.indexes().fields());
  }

  /** Like {@link Bucket#removeIndex}. */
  public CompletableFuture<Boolean> removeIndex(String index) {
    String name = IndexEntry.checkedName(index);
    return runner.later(() -> operations.indexes().remove(name));
  }

  /** Like {@link Bucket#deleteMatching}. */
  public CompletableFuture<Long> deleteMatching(Query query) {
    return runner.later(() -> operations.asBytes().batches().deleteAll(query));
  }

  /** Like {@link Bucket#getAllByName}. */
  public CompletableFuture<Map<Name, Found<T>>> getAll(Collection<Name> keys) {
    List<Name> copy = List.copyOf(keys);
    return runner.later(() -> operations.batches().getAll(copy));
  }

  /** Like {@link Bucket#putAllByName}. */
  public CompletableFuture<Void> putAll(Map<Name, T> values, Map<Name, Found<T>> reads) {
    try {
      return writeAll(operations.batches().puts(values, reads));
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Like {@link Bucket#deleteAllByName}. */
  public CompletableFuture<Void> deleteAll(Collection<Name> keys, Map<Name, Found<T>> reads) {
    return writeAll(operations.batches().deletes(keys, reads));
  }

  private CompletableFuture<Void> writeAll(List<BatchedWrite> writes) {
    return runner.later(() -> operations.batches().writeAll(writes));
  }
}
