package io.gramme.replica.vnode;

import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** A listener made of one action for each result of a write. */
record WriteResult(Runnable onStored, Consumer<WriteFailure> onFailed) implements WriteListener {

  /** A listener for two writes. It reports to {@code done} after both, with the first failure. */
  static WriteListener ofBoth(WriteListener done) {
    return new Both(done);
  }

  @Override
  public void stored() {
    onStored.run();
  }

  @Override
  public void failed(WriteFailure why) {
    onFailed.accept(why);
  }

  private static final class Both implements WriteListener {

    private final WriteListener done;
    private boolean hasFirstEnded;
    private Optional<WriteFailure> firstFailure = Optional.empty();

    Both(WriteListener done) {
      this.done = done;
    }

    @Override
    public void stored() {
      end(Optional.empty());
    }

    @Override
    public void failed(WriteFailure why) {
      end(Optional.of(why));
    }

    @Override
    public Optional<Executor> afterQueuedWork() {
      return done.afterQueuedWork();
    }

    private void end(Optional<WriteFailure> failure) {
      synchronized (this) {
        if (!hasFirstEnded) {
          hasFirstEnded = true;
          firstFailure = failure;
          return;
        }
      }
      firstFailure.or(() -> failure).ifPresentOrElse(done::failed, done::stored);
    }
  }
}
