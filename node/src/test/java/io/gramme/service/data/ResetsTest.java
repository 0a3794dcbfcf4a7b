package io.gramme.service.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.RequestEntries;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.request.consensus.ConditionalWrite;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Deletes with a context in a bucket that can have old counters. */
class ResetsTest {

  private static final Key VISITS = Key.of("pages", "home");
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final List<String> requests = new ArrayList<>();
  private final Siblings counter = counter();
  private final ReadOutcome found =
      new ReadOutcome.Found(counter, new Context(counter.context(), "ann"));
  private ReadOutcome read = found;

  @Test
  void deleteOfAValueReadsNothing() {
    delete(new Context(counter.context(), "ann"));
    assertThat(requests).containsExactly("tombstone");
  }

  @Test
  void deleteOfACounterIsAResetAlsoWithTheContextOfProtocolBuffers() {
    delete(Context.fromBytes(contextOfCounter().withoutPreference().toBytes()));
    assertThat(requests).containsExactly("read", "update");
  }

  @Test
  void deleteOfACounterFailsWithItsRead() {
    read = new ReadOutcome.Refused(new Refusal.TimedOut());
    assertThat(delete(contextOfCounter()))
        .isEqualTo(new WriteOutcome.Refused(new Refusal.TimedOut()));
    assertThat(requests).containsExactly("read");
  }

  private Context contextOfCounter() {
    return ((ReadOutcome.Found) OldCounters.asValue(VISITS, found)).context();
  }

  private WriteOutcome delete(Context seen) {
    return new Resets(new Store(), VISITS, WriteOptions.defaults(TIMEOUT))
        .delete(seen, ReadOptions.defaults(TIMEOUT))
        .toCompletableFuture()
        .join();
  }

  private static Siblings counter() {
    VersionVector none = VersionVector.EMPTY;
    var increment =
        new LocalRecord.Update(
            DataType.COUNTER,
            new Operation.Increment(5).toEdit(none),
            none,
            HybridTime.ofMillis(1),
            dot -> RequestEntries.NONE);
    return LocalRecord.NONE.update(increment, 1, () -> 7).record().siblings();
  }

  private final class Store implements DerivedWrites {
    @Override
    public long nowMillis() {
      return 0;
    }

    @Override
    public CompletionStage<ReadOutcome> getState(Key key, ReadOptions options) {
      requests.add("read");
      return CompletableFuture.completedStage(read);
    }

    @Override
    public boolean isLastWriteWins(Key key) {
      return false;
    }

    @Override
    public Optional<DataType> resettableType(Key key) {
      return Optional.of(DataType.COUNTER);
    }

    @Override
    public CompletionStage<WriteOutcome> put(
        Key key, Context seen, Value value, WriteOptions options) {
      return written("value");
    }

    @Override
    public CompletionStage<WriteOutcome> writeIf(
        Key key, ConditionalWrite write, ReadOptions reading, WriteOptions options) {
      return written("condition");
    }

    @Override
    public CompletionStage<WriteOutcome> update(
        Key key, Context seen, Operation operation, WriteOptions options) {
      return written("update");
    }

    @Override
    public CompletionStage<WriteOutcome> delete(Key key, Context seen, WriteOptions options) {
      return written("tombstone");
    }

    @Override
    public CompletionStage<Optional<Refusal>> confirm(
        Key key, Siblings versions, WriteOptions options, long untilMillis) {
      throw new AssertionError("no request repeats");
    }

    private CompletionStage<WriteOutcome> written(String request) {
      requests.add(request);
      return CompletableFuture.completedStage(new WriteOutcome.Written(counter, Context.NONE));
    }
  }
}
