package io.gramme.client;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The values of one type in one bucket. Each operation blocks until it has ended; {@link #async}
 * returns the same operations without blocking. Immutable and thread-safe.
 *
 * <p><b>Retries.</b> A response can be lost after the server has performed the request. All
 * attempts of a write carry one identity, by which the nodes recognize a retry. The write therefore
 * takes effect once, and a retry replaces no later write of another client.
 *
 * <ul>
 *   <li>Reads are always retried.
 *   <li>Writes with a context are retried.
 *   <li>Writes without a context ("blind writes") are retried only if no node can have received the
 *       request, or if {@link Options#repeatingBlindWrites} allows it. Otherwise the {@link
 *       UnavailableException} states that the write may have succeeded: read the key, then decide.
 *   <li>After an attempt with an unknown outcome, a conditional write and each operation in a
 *       consistent type succeeds or throws {@link UnavailableException}. It reports no conflict
 *       then.
 *   <li>Renewals are always retried. Merge patches and increments are retried only if they have
 *       certainly changed nothing.
 * </ul>
 *
 * <p>Every operation can throw {@link BusyClientException} and {@link ClosedClientException}, which
 * send nothing. It throws {@link UnavailableException} if all attempts fail, {@link
 * RefusedRequestException} for an unknown bucket type or a quorum above N, and {@link
 * MalformedAnswerException}.
 *
 * @param <T> the type of the values
 */
public final class Bucket<T> {

  private final OperationRunner runner;
  private final BucketOperations<T> operations;

  Bucket(OperationRunner runner, BucketOperations<T> operations) {
    this.runner = runner;
    this.operations = operations;
  }

  /** The same bucket with operations that return futures. */
  public AsyncBucket<T> async() {
    return new AsyncBucket<>(runner, operations);
  }

  /** The same bucket with a resolver for siblings. */
  public Bucket<T> resolving(Resolver<T> resolver) {
    return new Bucket<>(runner, operations.resolving(resolver));
  }

  /**
   * The same bucket, whose writes add each value to an index.
   *
   * <pre>{@code
   * Bucket<Order> indexed = orders.indexing("customer_bin", it -> List.of(Term.of(it.customer())));
   * }</pre>
   *
   * <p>The terms replace those that the value had in this index. A write with a {@link Context}
   * keeps the entries of all other indexes.
   *
   * @param index a name that ends in {@code _bin} or {@code _int}
   * @param terms returns the terms of a value, or none; a write passes on its exceptions
   * @throws IllegalArgumentException if the name has another ending
   */
  public Bucket<T> indexing(String index, Function<? super T, ? extends Collection<Term>> terms) {
    return new Bucket<>(runner, operations.indexing(index, terms));
  }

  /** The same bucket with other request options. */
  public Bucket<T> with(Options options) {
    return new Bucket<>(runner, operations.with(options));
  }

  /** The type and name of this bucket. */
  public BucketName name() {
    return operations.name();
  }

  /**
   * Reads a key.
   *
   * @throws UnreadableValueException if the codec cannot decode the value
   * @throws TooLargeException if all siblings together exceed the client's limit
   */
  public Found<T> get(Name key) {
    runner.begin();
    try {
      return operations.get(key);
    } finally {
      runner.end();
    }
  }

  /** {@link #get(Name)} with a text key. */
  public Found<T> get(String key) {
    return get(Name.of(key));
  }

  /**
   * Waits until a key differs from an earlier read. A watch sees states, not each write, and has
   * the guarantees of {@link #get(Name)}. The bucket needs no change feed.
   *
   * <pre>{@code
   * Found<Limits> next = config.watch("limits", found, Duration.ofSeconds(30));
   * }</pre>
   *
   * @param known the result of a read or a watch of this key; if it is empty, the watch waits for a
   *     value
   * @param wait any time; the {@link Timeouts} apply in addition
   * @return the new state, which is empty after a delete or an expiry; {@code known} itself if the
   *     key has not changed in that time
   */
  public Found<T> watch(Name key, Found<T> known, Duration wait) {
    WaitingOperations.check(wait);
    return runner.now(() -> operations.waiting().watch(key, known, wait));
  }

  /** {@link #watch(Name, Found, Duration)} with a text key. */
  public Found<T> watch(String key, Found<T> known, Duration wait) {
    return watch(Name.of(key), known, wait);
  }

  /**
   * Writes a key.
   *
   * @param seen the context of an earlier read; the write replaces the values of that read, and
   *     keeps their index entries
   * @throws ConflictException if the type is consistent, and the key has changed since that read
   * @throws TooLargeException if the value exceeds a limit of the client or the server
   * @throws TooManySiblingsException if the key has reached its limit of siblings
   * @throws UnreadableValueException if the codec cannot encode the value
   */
  public void put(Name key, T value, Context seen) {
    EncodedWrite write = operations.encoded(value, seen);
    runner.begin();
    try {
      operations.put(key, write, seen);
    } finally {
      runner.end();
    }
  }

  /** {@link #put(Name, Object, Context)} with a text key. */
  public void put(String key, T value, Context seen) {
    put(Name.of(key), value, seen);
  }

  /**
   * Writes a key without a context. Adds a sibling if the bucket keeps siblings, else replaces the
   * value.
   */
  public void put(Name key, T value) {
    put(key, value, Context.NONE);
  }

  /** {@link #put(Name, Object)} with a text key. */
  public void put(String key, T value) {
    put(Name.of(key), value);
  }

  /**
   * Writes a key that has no value.
   *
   * <p>Of concurrent calls, at most one returns true. It needs a majority of the key's primaries.
   * While a member of the ring runs 0.6.0, both hold only in a consistent type.
   *
   * <p>The client repeats an attempt whose response is lost, and succeeds if the key still has the
   * value of that attempt. For this purpose, the value has the metadata {@code
   * X-Riak-Meta-Gramme-Write}.
   *
   * @return true if the value was written; false if the key has a value, which stays unchanged
   * @throws UnavailableException also if another client has written the key before a repeat. The
   *     write {@link UnavailableException#mayHaveSucceeded may have succeeded} then
   */
  public boolean putIfAbsent(Name key, T value) {
    EncodedWrite write = operations.encoded(value, Context.NONE);
    return runner.now(() -> operations.putIf(Condition.absent(), key, write));
  }

  /** {@link #putIfAbsent(Name, Object)} with a text key. */
  public boolean putIfAbsent(String key, T value) {
    return putIfAbsent(Name.of(key), value);
  }

  /**
   * Replaces the values of a read, unless the key has changed since.
   *
   * <pre>{@code
   * Found<String> opened = pages.get("start");
   * boolean isSaved = pages.putIfUnchanged("start", "Welcome back", opened);
   * }</pre>
   *
   * <p>It is atomic, and has the limits of {@link #putIfAbsent(Name, Object)}.
   *
   * @param read of this key; if it was empty, the key must still have no value
   * @return true if the value was written; false if the key has changed
   */
  public boolean putIfUnchanged(Name key, T value, Found<T> read) {
    EncodedWrite write = operations.encoded(value, read.context());
    return runner.now(() -> operations.putIf(Condition.unchanged(read), key, write));
  }

  /** {@link #putIfUnchanged(Name, Object, Found)} with a text key. */
  public boolean putIfUnchanged(String key, T value, Found<T> read) {
    return putIfUnchanged(Name.of(key), value, read);
  }

  /**
   * Deletes a key. Does nothing if it has no value.
   *
   * @param seen the context of an earlier read; concurrent writes that it does not cover stay
   * @throws ConflictException if the type is consistent, and the key has changed since that read
   */
  public void delete(Name key, Context seen) {
    runner.now(() -> {
      operations.delete(key, seen);
      return null;
    });
  }

  /** {@link #delete(Name, Context)} with a text key. */
  public void delete(String key, Context seen) {
    delete(Name.of(key), seen);
  }

  /** Deletes a key without a context: all values that the coordinator stores. */
  public void delete(Name key) {
    delete(key, Context.NONE);
  }

  /** {@link #delete(Name)} with a text key. */
  public void delete(String key) {
    delete(Name.of(key));
  }

  /**
   * Deletes the values of a read, unless the key has changed since. The limits of {@link
   * #putIfAbsent(Name, Object)} apply.
   *
   * @return true if the key has no value; false if it has changed
   */
  public boolean deleteIfUnchanged(Name key, Found<T> read) {
    return runner.now(() -> operations.deleteIf(Condition.unchanged(read), key));
  }

  /** {@link #deleteIfUnchanged(Name, Found)} with a text key. */
  public boolean deleteIfUnchanged(String key, Found<T> read) {
    return deleteIfUnchanged(Name.of(key), read);
  }

  /**
   * Reads a key, changes the value, and writes it with the context of the read. This merges
   * siblings.
   *
   * <pre>{@code
   * carts.update("ann", Cart.EMPTY, cart -> cart.plus("bread"));
   * }</pre>
   *
   * <p>It keeps the metadata, links and index entries; with {@link Codec#json(Class)} also the
   * fields that the class lacks, and with the client's own codecs the content type. It keeps the
   * expiry too, unless the {@link Options#expiring options} or the bucket have a lifetime, which
   * then starts again.
   *
   * <p>No other update erases the change. In a bucket without siblings, this is {@link
   * #updateAtomically(Name, Object, UnaryOperator)}, and needs a majority of the key's primaries.
   *
   * <p>With siblings, the write has no condition, so it works on both sides of a split, and a
   * concurrent update creates a sibling. If the server rejects it because of too many siblings, the
   * client reads and changes the value again, up to three times. The first write of a new key has
   * no context and is retried like a blind write.
   *
   * @param ifAbsent the value to change if the key has none
   * @param change returns the new value. It can run several times, so it should have no side
   *     effects. Its exceptions are passed on, and nothing is written then
   * @return the new value
   * @throws ConflictException if other clients were faster in every attempt that began within the
   *     {@link Timeouts#operation} timeout
   * @throws UnresolvedSiblingsException if there are siblings and the bucket has no resolver
   */
  public T update(Name key, T ifAbsent, UnaryOperator<T> change) {
    return runner.now(() -> operations.update(key, ifAbsent, change));
  }

  /** {@link #update(Name, Object, UnaryOperator)} with a text key. */
  public T update(String key, T ifAbsent, UnaryOperator<T> change) {
    return update(Name.of(key), ifAbsent, change);
  }

  /**
   * {@link #update(Name, Object, UnaryOperator)} with a conditional write in every bucket, also in
   * one with siblings.
   *
   * <pre>{@code
   * int left = stock.updateAtomically("bread", 0, count -> count - 1);
   * }</pre>
   *
   * <p>The operation repeats read and conditional write, with random pauses, until the key has not
   * changed between the two. It stores at most one result of {@code change}.
   *
   * @param initial the value to change if the key has none
   * @param change returns the new value. It can run several times, so it should have no side
   *     effects. Its exceptions are passed on, and nothing is written then
   * @return the stored value
   * @throws ConflictException if other clients were faster in every attempt that began within the
   *     {@link Timeouts#operation} timeout
   */
  public T updateAtomically(Name key, T initial, UnaryOperator<T> change) {
    return runner.now(() -> operations.atomic().update(key, initial, change));
  }

  /** {@link #updateAtomically(Name, Object, UnaryOperator)} with a text key. */
  public T updateAtomically(String key, T initial, UnaryOperator<T> change) {
    return updateAtomically(Name.of(key), initial, change);
  }

  /**
   * {@link #putIfAbsent(Name, Object)} for a consistent type, with the revision of the write. With
   * {@link Options#expiring}, it acquires a lease, whose fencing token is that revision.
   *
   * @return the written value, as a read would return it; empty if the key has a value
   * @throws RefusedRequestException also if the type is not consistent; nothing is written
   */
  public Optional<Found<T>> createAtomically(Name key, T value) {
    EncodedWrite write = operations.encoded(value, Context.NONE);
    return runner.now(() -> operations.atomic().create(key, value, write));
  }

  /** {@link #createAtomically(Name, Object)} with a text key. */
  public Optional<Found<T>> createAtomically(String key, T value) {
    return createAtomically(Name.of(key), value);
  }

  /**
   * {@link #putIfUnchanged(Name, Object, Found)} for a consistent type, with the revision of the
   * write. With {@link Options#expiring}, it renews a lease. Without that option or a lifetime of
   * the bucket, the value no longer expires, and the client logs a warning.
   *
   * @param read the result of a read or of an atomic write of this key
   * @return the written value, as a read would return it; empty if the key has changed
   * @throws RefusedRequestException also if the type is not consistent; nothing is written
   */
  public Optional<Found<T>> replaceAtomically(Name key, T value, Found<T> read) {
    EncodedWrite write = operations.encoded(value, read.context());
    return runner.now(() -> operations.atomic().replace(key, value, write, read));
  }

  /** {@link #replaceAtomically(Name, Object, Found)} with a text key. */
  public Optional<Found<T>> replaceAtomically(String key, T value, Found<T> read) {
    return replaceAtomically(Name.of(key), value, read);
  }

  /**
   * Extends the lifetime of a value to that of the {@link Options#expiring options} or the bucket.
   * It never creates a key, undoes a write or delete, or shortens a lifetime. The expiry moves only
   * if that gains at least a tenth of the lifetime.
   *
   * @return whether the key has a value
   * @throws UnavailableException also without a majority of the key's primaries
   * @throws RefusedRequestException also without a lifetime, and in a bucket with siblings
   */
  public boolean renew(Name key) {
    return runner.now(() -> operations.patches().renew(key));
  }

  /** {@link #renew(Name)} with a text key. */
  public boolean renew(String key) {
    return renew(Name.of(key));
  }

  /**
   * {@link #renew(Name)} and {@link #get(Name)} in one request. The result has the lifetime that
   * the value really has: outside a consistent type, it only reads if the renewal lacks a majority.
   */
  public Found<T> getAndRenew(Name key) {
    return runner.now(() -> operations.patches().getAndRenew(key));
  }

  /** {@link #getAndRenew(Name)} with a text key. */
  public Found<T> getAndRenew(String key) {
    return getAndRenew(Name.of(key));
  }

  /**
   * Changes fields of a JSON value in a consistent type, by a JSON Merge Patch (RFC 7396).
   * Concurrent patches of other fields all take effect. With {@link Options#expiring}, it also
   * renews the value.
   *
   * <pre>{@code
   * sessions.patch(id, Map.of("language", "de", "coupon", Optional.empty()));
   * }</pre>
   *
   * @param fields encoded as by {@link Codec#json(Class)}, whatever the codec of the bucket. Null
   *     or an empty {@link Optional} removes a field, and a map changes the fields of an object
   * @return whether the key has a value; a patch creates none
   * @throws UnavailableException also after one attempt with an unknown outcome
   * @throws RefusedRequestException also if the type is not consistent, or the value is no JSON
   * @throws TooLargeException if the patch or its result exceeds a limit
   */
  public boolean patch(Name key, Map<String, ?> fields) {
    byte[] patch = operations.patches().encoded(fields);
    return runner.now(() -> operations.patches().patch(key, patch));
  }

  /** {@link #patch(Name, Map)} with a text key. */
  public boolean patch(String key, Map<String, ?> fields) {
    return patch(Name.of(key), fields);
  }

  /**
   * {@link #patch(Name, Map)}, which also returns the value directly after the patch.
   *
   * @return empty if the key has no value
   * @throws UnreadableValueException if the codec cannot decode the result, which is stored
   */
  public Optional<T> patchAndGet(Name key, Map<String, ?> fields) {
    byte[] patch = operations.patches().encoded(fields);
    return runner.now(() -> operations.patches().patchAndGet(key, patch));
  }

  /** {@link #patchAndGet(Name, Map)} with a text key. */
  public Optional<T> patchAndGet(String key, Map<String, ?> fields) {
    return patchAndGet(Name.of(key), fields);
  }

  /**
   * Adds to a whole number in a consistent type. A key without a value counts from 0, and only then
   * takes the lifetime of the {@link Options#expiring options} or the bucket.
   *
   * @param amount can be negative
   * @return the number directly after this increment
   * @throws UnavailableException also after one attempt with an unknown outcome, which counts at
   *     most once
   * @throws RefusedRequestException also if the type is not consistent, or if the value or the sum
   *     is no number of 64 bits
   */
  public long increment(Name key, long amount) {
    return runner.now(() -> operations.patches().increment(key, amount));
  }

  /** {@link #increment(Name, long)} with a text key. */
  public long increment(String key, long amount) {
    return increment(Name.of(key), amount);
  }

  /**
   * Reads any number of keys, in batches. Each has the guarantees and the exceptions of {@link
   * #get(Name)}; together they are no snapshot.
   *
   * @return a result for each key, in their order; it is empty if the key has no value
   */
  public Map<Name, Found<T>> getAllByName(Collection<Name> keys) {
    return runner.now(() -> operations.batches().getAll(keys));
  }

  /** {@link #getAllByName} with text keys. */
  public Map<String, Found<T>> getAll(Collection<String> keys) {
    return withKeys(getAllByName(keys.stream().map(Name::of).toList()), Name::text);
  }

  /**
   * Writes any number of keys, in batches. Each has the guarantees and the retries of {@link
   * #put(Name, Object, Context)}; together they are no transaction.
   *
   * @param reads earlier reads, whose values the writes replace; a key without one has no context
   * @throws IncompleteBatchException if some keys have failed
   * @throws UnreadableValueException if the codec cannot encode a value; nothing is written
   * @throws TooLargeException if a value exceeds the client's limit; nothing is written
   */
  public void putAllByName(Map<Name, T> values, Map<Name, Found<T>> reads) {
    Batches<T> batches = operations.batches();
    runner.now(() -> batches.writeAll(batches.puts(values, reads)));
  }

  /** {@link #putAllByName} with text keys. */
  public void putAll(Map<String, T> values, Map<String, Found<T>> reads) {
    putAllByName(withKeys(values, Name::of), withKeys(reads, Name::of));
  }

  /** {@link #putAllByName} with text keys, and without contexts. */
  public void putAll(Map<String, T> values) {
    putAll(values, Map.of());
  }

  /**
   * Deletes any number of keys, as {@link #putAllByName} writes them. For a key without an earlier
   * read, the node reads a quorum, unless the {@link Options} have an R.
   *
   * @param reads earlier reads. A write that they do not cover stays in a bucket with siblings, and
   *     fails the delete in a consistent type. In other buckets, the later delete removes it
   * @throws IncompleteBatchException if some keys have failed
   */
  public void deleteAllByName(Collection<Name> keys, Map<Name, Found<T>> reads) {
    Batches<T> batches = operations.readingAtLeastQuorum().batches();
    runner.now(() -> batches.writeAll(batches.deletes(keys, reads)));
  }

  /** {@link #deleteAllByName} with text keys. */
  public void deleteAll(Collection<String> keys, Map<String, Found<T>> reads) {
    deleteAllByName(keys.stream().map(Name::of).toList(), withKeys(reads, Name::of));
  }

  /** {@link #deleteAllByName} with text keys, and without contexts. */
  public void deleteAll(Collection<String> keys) {
    deleteAll(keys, Map.of());
  }

  /**
   * Deletes the results of a query, each only if it still has the version that has matched. {@link
   * Query#allKeys} empties the bucket. It decodes no value, and needs the permissions {@code
   * index}, {@code get} and {@code delete}. After an exception, the same call continues.
   *
   * <p>The query and the conditions read a quorum of primaries, or the R of the {@link Options}. A
   * PR there sets the primaries of the conditions. No later write is lost.
   *
   * @return the number of confirmed deletes, without the keys that have changed
   * @throws IncompleteBatchException if some keys have failed; later results then stay too
   */
  public long deleteMatching(Query query) {
    return runner.now(() -> operations.checkingAtPrimaries().asBytes().batches().deleteAll(query));
  }

  private static <A, B, V> Map<B, V> withKeys(Map<A, V> map, Function<A, B> keys) {
    Map<B, V> converted = new LinkedHashMap<>();
    map.forEach((key, value) -> converted.put(keys.apply(key), value));
    return converted;
  }

  /**
   * {@link #query(Query)} with the values of each key. It omits a key that has lost the term
   * meanwhile, and needs the permission {@code get} too.
   */
  public Stream<ValueMatch<T>> queryValues(Query query) {
    return MatchSequence.of((max, from) ->
        runner.now(() -> operations.listings().values(operations, query, max, from)));
  }

  /**
   * Declares an index on a field of JSON values, or changes its field. It includes the values that
   * exist. Other indexes stay, also those that another client declares at the same time.
   *
   * @param field a JSON Pointer, such as {@code /address/city}
   * @param wait how long to wait for all reachable members to index the values
   * @return whether every later query is complete or fails. That is unknown while unreachable
   *     members could answer one among themselves. If false, repeat the call before you query the
   *     index
   * @throws RefusedRequestException if the field is no JSON Pointer, or the bucket cannot have the
   *     index
   */
  public boolean declareIndex(String index, String field, Duration wait) {
    return runner.now(() -> operations.indexes().declare(Query.checkedName(index), field, wait));
  }

  /**
   * The field of each declared index, by the name of the index.
   *
   * @throws UnavailableException also if only nodes respond that may have missed a declaration
   */
  public Map<String, String> declaredIndexes() {
    return runner.now(() -> operations.indexes().fields());
  }

  /**
   * Removes a declared index, and returns whether the bucket had it. The values stay.
   *
   * @throws UnavailableException also if only nodes respond that may have missed the declaration
   */
  public boolean removeIndex(String index) {
    return runner.now(() -> operations.indexes().remove(Query.checkedName(index)));
  }

  /** The number of results of {@link #query(Query)}, with its guarantee and its exceptions. */
  public long count(Query query) {
    return runner.now(() -> operations.listings().count(query));
  }

  /**
   * Finds keys by an index, ordered by term and then by key. The stream reads a page when it needs
   * one, so memory use does not depend on the number of results. It needs no closing.
   *
   * <p>The results are complete, or the stream throws. They are no snapshot. Of the {@link
   * Options}, R and the timeout apply. Without an R there, the query reads at least a quorum.
   *
   * @return a stream that throws the exceptions of {@link #query(Query, int, String)}
   */
  public Stream<Match> query(Query query) {
    return MatchSequence.stream((max, continuation) -> query(query, max, continuation));
  }

  /**
   * Reads one page of the results of a query.
   *
   * @param max the number of results, 1 to {@link MatchPage#MAX_MATCHES}
   * @param continuation of the previous page; empty for the first
   * @throws UnavailableException also if a partition has fewer than R replicas with complete
   *     entries
   * @throws RefusedRequestException if a term, the expression or the continuation is invalid
   * @throws TooLargeException if the page exceeds a limit of the client or the server
   */
  public MatchPage query(Query query, int max, String continuation) {
    MatchPage.checkSize(max);
    return runner.now(() -> operations.listings().query(query, max, continuation));
  }

  /**
   * Reads one page of the bucket's keys. Keys that are written during the listing may be missing.
   * The page is complete only if it is from a quorum of the replicas.
   *
   * @param max the number of keys, 1 to {@link KeyPage#MAX_KEYS}; the server may return fewer
   * @param continuation of the previous page; empty for the first
   */
  public KeyPage keys(int max, String continuation) {
    KeyPage.checkSize(max);
    return runner.now(() -> operations.listings().keys(max, continuation));
  }

  /**
   * Passes all keys to a consumer. It reads page by page, so memory use does not depend on the size
   * of the bucket.
   *
   * @param pageSize keys per page, 1 to {@link KeyPage#MAX_KEYS}
   * @return whether the list was complete
   */
  public boolean forEachKey(int pageSize, Consumer<Name> consumer) {
    KeyPage page = keys(pageSize, "");
    boolean isComplete = page.isComplete();
    page.keys().forEach(consumer);
    while (!page.isLast()) {
      String before = page.continuation();
      page = keys(pageSize, before);
      if (page.continuation().equals(before))
        throw new MalformedAnswerException("the list of keys repeats its continuation");
      isComplete &= page.isComplete();
      page.keys().forEach(consumer);
    }
    return isComplete;
  }

  /**
   * Reads one page of the bucket's change feed. Of the {@link Options}, the timeout applies.
   *
   * @param cursor of the previous page; empty for a page without changes, whose cursor is "now"
   * @param max the number of keys, 1 to {@link Changes#MAX_CHANGES}; the server may return fewer
   * @param wait the time after which a page without changes returns; the {@link Timeouts} apply in
   *     addition
   * @throws MissingChangesException if changes after the cursor may be missing
   * @throws RefusedRequestException with 409 if the bucket has no feed; with 400 if the cursor is
   *     damaged, or belongs to another bucket or ring
   */
  public Changes<T> changes(String cursor, int max, Duration wait) {
    WaitingOperations.check(max, wait);
    return runner.now(() -> operations.waiting().changes(cursor, max, wait));
  }

  /**
   * Keeps a mirror of the bucket current, on the calling thread. Without a cursor, and if changes
   * may be missing, it calls {@link Follower#beginAgain} and passes on all keys, which needs the
   * permission {@code index}. While the ring is unavailable, it retries without an end.
   *
   * <p>It returns when the follower {@linkplain Follower#isStopped is stopped}, which an idle feed
   * notices within ten seconds, or at once when the thread is interrupted. The thread then stays
   * interrupted.
   *
   * @param cursor of the last {@link Follower#commit}; empty if there is none
   * @throws RefusedRequestException as {@link #changes} does, or for a missing permission
   * @throws ClosedClientException when the client is closed
   */
  public void follow(String cursor, Follower<T> follower) {
    new Following<>(runner, operations.waiting(), follower).run(cursor);
  }
}
