package io.gramme.reactor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReactorTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Queue<Throwable> thrown = new ConcurrentLinkedQueue<>();
  private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Void> testEnded = new CompletableFuture<>();
  private Reactor reactor;

  @AfterEach
  void end() throws InterruptedException {
    testEnded.complete(null);
    reactor.shutdown();
    assertThat(reactor.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    await().pollDelay(Duration.ZERO).until(() -> threads.stream().noneMatch(Thread::isAlive));
  }

  @Test
  void survivesAHandlerThatFails() throws Exception {
    reactor =
        new Reactor(
            1,
            task -> {
              Thread thread = new Thread(task);
              thread.setUncaughtExceptionHandler((any, failure) -> failure.getMessage().strip());
              return thread;
            });
    reactor.execute(() -> {
      throw new IncompatibleClassChangeError();
    });
    assertThat(reactor.submit(() -> true).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  /**
   * The sockets are ready whenever tasks arrive, so a thread often wakes up just before its
   * interrupt.
   */
  @ParameterizedTest
  @CsvSource({"1, false", "1, true", "2, true", "5, false"})
  void runsEachTaskOnceWithoutInterrupt(int size, boolean isAlwaysReady) throws Exception {
    reactor = reactor(size);
    var poller = new CountingPoller(reactor, isAlwaysReady);
    reactor.execute(() -> reactor.watch(poller));
    int rounds = 20_000;
    int askers = 4;
    var done = new CountDownLatch(askers * rounds * 2);
    var interrupted = new AtomicInteger();
    Runnable task =
        () -> {
          if (Thread.currentThread().isInterrupted()) interrupted.incrementAndGet();
          done.countDown();
        };
    for (int i = 0; i < askers; i++) {
      Thread submitter =
          new Thread(() -> {
            for (int round = 0; round < rounds; round++) {
              reactor.execute(() -> {
                task.run();
                reactor.execute(task);
              });
              // Now and then, let the reactor become idle.
              if (round % 64 == 0) Thread.yield();
            }
          });
      submitter.start();
    }
    assertThat(done.await(1, TimeUnit.MINUTES)).isTrue();
    assertThat(interrupted).hasValue(0);
    assertThat(thrown).isEmpty();
    poller.selector.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void pollsSocketsWhenIdleAndWhenBusy(int size) throws Exception {
    reactor = reactor(size);
    var poller = new CountingPoller(reactor, false);
    Pipe pipe = poller.newPipe();
    reactor.execute(() -> reactor.watch(poller));

    pipe.sink().write(ByteBuffer.wrap(new byte[] {1}));
    await().until(() -> poller.bytes.get() == 1);

    var isOver = new AtomicInteger();
    reactor.execute(
        new Runnable() {
          @Override
          public void run() {
            if (isOver.get() == 0) reactor.execute(this);
          }
        });
    pipe.sink().write(ByteBuffer.wrap(new byte[] {2}));
    await().until(() -> poller.bytes.get() == 2);
    isOver.set(1);
    poller.selector.close();
  }

  /** The pauses vary, so that the reactor also becomes busy while its timer begins to wait. */
  @ParameterizedTest
  @CsvSource({"2, false", "2, true", "32, true"})
  void runsTaskWhileItsSubmitterIsBusy(int size, boolean hasSockets) throws Exception {
    reactor = reactor(size);
    var poller = new CountingPoller(reactor, false);
    if (hasSockets) reactor.watch(poller);
    for (int round = 0; round < 50; round++) {
      LockSupport.parkNanos(round * 100_000L);
      var helped = new CompletableFuture<Void>();
      reactor.execute(() -> {
        reactor.execute(() -> helped.complete(null));
        CompletableFuture.anyOf(helped, testEnded).join();
      });
      assertThat(helped).succeedsWithin(TIMEOUT);
    }
    assertThat(thrown).isEmpty();
    poller.selector.close();
  }

  @Test
  void pollsSocketsWhileLastPollingThreadIsBusy() throws Exception {
    reactor = reactor(2);
    var poller = new CountingPoller(reactor, false);
    Pipe pipe = poller.newPipe();
    awaitIdle();
    reactor.execute(() -> {
      reactor.watch(poller);
      testEnded.join();
    });
    pipe.sink().write(ByteBuffer.wrap(new byte[] {1}));
    await().atMost(TIMEOUT).until(() -> poller.bytes.get() == 1);
    poller.selector.close();
  }

  @Test
  void waitsWithoutTimeoutWhenIdleAgain() {
    reactor = reactor(3);
    awaitIdle();
    var done = new CompletableFuture<Void>();
    reactor.execute(() -> reactor.execute(() -> done.complete(null)));
    assertThat(done).succeedsWithin(TIMEOUT);
    awaitIdle();
  }

  /** Without sockets, all threads of an idle reactor are parked, and none has a timeout. */
  private void awaitIdle() {
    await()
        .atMost(TIMEOUT)
        .until(() -> threads.stream().allMatch(it -> it.getState() == Thread.State.WAITING));
  }

  @Test
  void continuesAfterFailedTask() {
    reactor = reactor(1);
    var done = new AtomicInteger();
    reactor.execute(() -> {
      throw new IllegalStateException("planted");
    });
    reactor.execute(done::incrementAndGet);
    await().until(() -> done.get() == 1);
    assertThat(thrown).singleElement().isInstanceOf(IllegalStateException.class);
  }

  @Test
  void runsQueuedTasksBeforeItEnds() throws InterruptedException {
    reactor = reactor(2);
    var done = new AtomicInteger();
    for (int i = 0; i < 1_000; i++) reactor.execute(done::incrementAndGet);
    reactor.shutdown();
    assertThat(reactor.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    assertThat(done).hasValue(1_000);
    assertThatThrownBy(() -> reactor.execute(done::incrementAndGet))
        .isInstanceOf(RejectedExecutionException.class);
  }

  private Reactor reactor(int size) {
    return new Reactor(
        size,
        task -> {
          Thread thread = new Thread(task, "reactor");
          thread.setUncaughtExceptionHandler((where, what) -> thrown.add(what));
          threads.add(thread);
          return thread;
        });
  }

  /** Selects as Pekko does, and counts the received bytes. */
  private static final class CountingPoller implements Reactor.SocketPoller {

    private final Reactor reactor;
    private final Selector selector;
    private final boolean isAlwaysReady;
    private final AtomicInteger bytes = new AtomicInteger();

    CountingPoller(Reactor reactor, boolean isAlwaysReady) throws IOException {
      this.reactor = reactor;
      this.isAlwaysReady = isAlwaysReady;
      this.selector = Selector.open();
    }

    Pipe newPipe() throws IOException {
      Pipe pipe = Pipe.open();
      pipe.source().configureBlocking(false);
      pipe.source().register(selector, SelectionKey.OP_READ);
      return pipe;
    }

    @Override
    public void prepare() {}

    @Override
    public void poll() {
      if (isAlwaysReady) selector.wakeup();
      try {
        selector.select(key -> {
          try {
            bytes.addAndGet(((Pipe.SourceChannel) key.channel()).read(ByteBuffer.allocate(8)));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
        reactor.watch(this);
      } catch (ClosedSelectorException e) {
        // The test has ended.
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
