package io.gramme.storage.commit;

import static io.gramme.storage.Answer.STORED;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Durability;
import io.gramme.storage.Answer;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.MemoryEngine;
import io.gramme.storage.engine.StorageSettings;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** Writes whose caller has queued work. The writer has no thread, so only callers write. */
class SharedBatchTest {

  private record Sharing(Answer answer, Optional<Executor> afterQueuedWork)
      implements WriteListener {
    @Override
    public void stored() {
      answer.stored();
    }

    @Override
    public void failed(WriteFailure reason) {
      answer.failed(reason);
    }
  }

  private static final byte[] KEY = {1};

  private final Queue<Runnable> queued = new ArrayDeque<>();
  private final MemoryEngine engine = new MemoryEngine();
  private final GroupCommit writer =
      GroupCommit.withoutThread(
          engine,
          StorageSettings.DEFAULTS,
          new SpaceGuard(() -> Long.MAX_VALUE, 0, () -> 0),
          cause -> {},
          () -> 0);
  private Optional<Executor> later = Optional.of(queued::add);

  @Test
  void acknowledgesWritesAfterTheirOneBatch() {
    List<Answer> answers = List.of(put(1, Durability.OS), put(2, Durability.OS));

    assertThat(writer.get(KEY).orElseThrow()).hasSize(2);
    assertThat(engine.get(KEY)).isEmpty();
    assertThat(answers).flatMap(Answer::results).isEmpty();
    assertThat(queued).hasSize(1);

    queued.remove().run();

    assertThat(engine.get(KEY).orElseThrow()).hasSize(2);
    assertThat(answers).flatMap(Answer::results).containsExactly(STORED, STORED);
    assertThat(writer.stats().totals().batches()).isOne();
  }

  @Test
  void writesAllAtOnceForCallerWithoutQueuedWork() {
    Answer first = put(1, Durability.OS);
    later = Optional.empty();

    assertThat(put(2, Durability.OS).results()).containsExactly(STORED);
    assertThat(first.results()).containsExactly(STORED);
  }

  @Test
  void leavesSyncToThreadOfWriter() {
    List<Answer> answers =
        List.of(put(1, Durability.OS), put(2, Durability.SYNC), put(3, Durability.OS));

    queued.forEach(Runnable::run);
    assertThat(engine.get(KEY)).isEmpty();

    writer.commitNext();
    assertThat(answers).flatMap(Answer::results).containsExactly(STORED, STORED, STORED);
  }

  @Test
  void beginsNextBatchAfterFullOne() {
    Answer first = put(1, Durability.OS);
    put(GroupCommit.MAX_POSTPONED_BYTES, Durability.OS);
    assertThat(first.results()).containsExactly(STORED);
    queued.remove().run();

    Answer next = put(3, Durability.OS);
    queued.remove().run();
    assertThat(next.results()).containsExactly(STORED);
  }

  @Test
  void writesAtOnceWhileExecutorStops() {
    later =
        Optional.of(task -> {
          throw new RejectedExecutionException();
        });

    assertThat(put(1, Durability.OS).results()).containsExactly(STORED);
  }

  private Answer put(int bytes, Durability durability) {
    Answer answer = new Answer();
    writer.submit(
        List.of(new EntryChange.Put(KEY, new byte[bytes])), durability, new Sharing(answer, later));
    return answer;
  }
}
