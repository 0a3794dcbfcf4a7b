package io.gramme.api.keys;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Token;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.request.consensus.Condition;
import io.gramme.request.consensus.ConditionalWrite;
import io.gramme.request.consensus.Decision;
import io.gramme.request.consensus.KeyOperation;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.read.ReadTargets;
import io.gramme.service.data.KeyValue;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The store for one request that sends or asks for a {@link Token}. Each read satisfies the token,
 * also the read that precedes a write. Each result advances it. The calls concern one key, and
 * follow each other.
 */
public final class TokenSession implements KeyValue {

  private final KeyValue store;
  private final Reconciliation reconciliation;
  private volatile Token token;
  private volatile Optional<Key> used = Optional.empty();

  /**
   * @param reconciliation that of the key's bucket
   * @param after the client's token
   */
  public TokenSession(KeyValue store, Reconciliation reconciliation, Token after) {
    this.store = store;
    this.reconciliation = reconciliation;
    this.token = after;
  }

  /** The text of the token that replaces the client's; empty if the store was not asked. */
  public Optional<String> encodedToken() {
    return used.map(token::encoded);
  }

  @Override
  public long nowMillis() {
    return store.nowMillis();
  }

  @Override
  public Optional<ReadTargets> targets(Key key) {
    return store.targets(key);
  }

  /** A session of its own, which begins with the current token. */
  @Override
  public KeyValue unmeasured() {
    return new TokenSession(store.unmeasured(), reconciliation, token);
  }

  @Override
  public boolean hasReplicaOf(Key key) {
    return store.hasReplicaOf(key);
  }

  @Override
  public Runnable whenStored(Key key, Runnable listener) {
    return store.whenStored(key, listener);
  }

  @Override
  public CompletionStage<ReadOutcome> get(Key key, ReadOptions options) {
    return read(key, store.get(key, options.satisfying(token)));
  }

  @Override
  public CompletionStage<ReadOutcome> getState(Key key, ReadOptions options) {
    return read(key, store.getState(key, options.satisfying(token)));
  }

  @Override
  public CompletionStage<WriteOutcome> put(
      Key key, Context seen, Value value, WriteOptions options) {
    return written(key, store.put(key, seen, value, options));
  }

  @Override
  public CompletionStage<WriteOutcome> putIf(
      Key key, Condition condition, Value value, WriteOptions options) {
    return written(key, store.putIf(key, condition, value, options));
  }

  @Override
  public CompletionStage<WriteOutcome> deleteIf(
      Key key, Condition condition, WriteOptions options) {
    return written(key, store.deleteIf(key, condition, options));
  }

  /** A consistent type needs no token, so the client keeps its own. */
  @Override
  public CompletionStage<Decision> change(
      Key key, KeyOperation.Change change, WriteOptions options) {
    used = Optional.of(key);
    return store.change(key, change, options);
  }

  @Override
  public CompletionStage<ReadOutcome> renew(Key key, ReadOptions reading, WriteOptions options) {
    return read(key, store.renew(key, reading.satisfying(token), options));
  }

  /** The checks read a majority, so the client's own writes must be there first. */
  @Override
  public CompletionStage<WriteOutcome> writeIf(
      Key key, ConditionalWrite write, ReadOptions reading, WriteOptions options) {
    if (token.isEmpty()) return written(key, store.writeIf(key, write, reading, options));
    long untilMillis = nowMillis() + options.timeout().toMillis();
    return getState(key, reading)
        .thenCompose(read -> atPrimaries(key, read, options, untilMillis))
        .thenCompose(failure -> {
          if (failure.isPresent())
            return CompletableFuture.completedStage(new WriteOutcome.Refused(failure.get()));
          WriteOptions rest = options.within(timeLeft(untilMillis));
          return written(key, store.writeIf(key, write, reading, rest));
        });
  }

  private CompletionStage<Optional<Refusal>> atPrimaries(
      Key key, ReadOutcome read, WriteOptions options, long untilMillis) {
    if (read instanceof ReadOutcome.Found found)
      return confirm(
          key, found.siblings(), WriteOptions.ofMajority(options.timeout()), untilMillis);
    return CompletableFuture.completedStage(
        read instanceof ReadOutcome.Refused it ? Optional.of(it.why()) : Optional.empty());
  }

  @Override
  public CompletionStage<Optional<Refusal>> confirm(
      Key key, Siblings read, WriteOptions options, long untilMillis) {
    return store.confirm(key, read, options, untilMillis);
  }

  @Override
  public Optional<DataType> resettableType(Key key) {
    return store.resettableType(key);
  }

  @Override
  public boolean isLastWriteWins(Key key) {
    return store.isLastWriteWins(key);
  }

  @Override
  public CompletionStage<WriteOutcome> update(
      Key key, Context seen, Operation operation, WriteOptions options) {
    return written(key, store.update(key, seen, operation, options));
  }

  @Override
  public CompletionStage<WriteOutcome> update(
      Key key, ReadOptions reading, Operation operation, WriteOptions options) {
    return written(key, store.update(key, reading.satisfying(token), operation, options));
  }

  @Override
  public CompletionStage<WriteOutcome> delete(Key key, Context seen, WriteOptions options) {
    return written(key, store.delete(key, seen, options));
  }

  /** A result has satisfied the token, so its own token stands for both. */
  private CompletionStage<ReadOutcome> read(Key key, CompletionStage<ReadOutcome> stage) {
    used = Optional.of(key);
    return stage.thenApply(outcome -> {
      if (outcome instanceof ReadOutcome.Found found) token = found.token();
      else if (outcome instanceof ReadOutcome.NotFound) token = Token.NONE;
      return outcome;
    });
  }

  private CompletionStage<WriteOutcome> written(Key key, CompletionStage<WriteOutcome> stage) {
    used = Optional.of(key);
    return stage.thenApply(outcome -> {
      if (outcome instanceof WriteOutcome.Written written)
        token = written.tokenAfter(token, reconciliation);
      return outcome;
    });
  }
}
