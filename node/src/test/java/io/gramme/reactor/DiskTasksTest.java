package io.gramme.reactor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A reactor with one thread, so that a task which blocks it stops all others. */
class DiskTasksTest {

  private static final String REACTOR = "reactor";
  private static final String POOL = "pool";

  private record LongTask(Runnable work) implements Runnable {

    @Override
    public void run() {
      work.run();
    }
  }

  private final AtomicLong nanos = new AtomicLong();
  private final AtomicLong readBytes = new AtomicLong();
  private final CompletableFuture<Void> disk = new CompletableFuture<>();
  private final Reactor reactor = new Reactor(1, task -> new Thread(task, REACTOR));
  private final DiskTasks tasks =
      new DiskTasks(
          Executors.newSingleThreadExecutor(task -> new Thread(task, POOL)),
          task -> !(task instanceof LongTask),
          () -> OptionalLong.of(readBytes.get()),
          nanos::get);

  @AfterEach
  void end() throws InterruptedException {
    disk.complete(null);
    tasks.shutdown();
    reactor.shutdown();
    assertThat(reactor.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
  }

  @Test
  void runsShortTaskOnReactorThatSubmitsIt() {
    assertThat(threadOfNextTask()).isEqualTo(REACTOR);
  }

  @Test
  void runsOtherTasksOnPool() {
    var fromOutside = new CompletableFuture<Thread>();
    tasks.execute(reporting(fromOutside));
    var isLong = new CompletableFuture<Thread>();
    submit(new LongTask(reporting(isLong)));
    assertThat(result(fromOutside).getName()).isEqualTo(POOL);
    assertThat(result(isLong).getName()).isEqualTo(POOL);
  }

  @Test
  void usesPoolWhileProcessReadsFromDisk() {
    threadOfNextTask();
    readBytes.addAndGet(4_096);
    checkAfter(DiskTasks.MIN_CHECK_INTERVAL);
    assertThat(threadOfNextTask()).isEqualTo(POOL);
    readBytes.addAndGet(4_096);
    checkAfter(DiskSpeed.SLOW_FOR);
    assertThat(threadOfNextTask()).isEqualTo(POOL);
    checkAfter(DiskSpeed.SLOW_FOR);
    assertThat(threadOfNextTask()).isEqualTo(REACTOR);
  }

  @Test
  void usesPoolAfterSlowTasks() {
    submit(() -> nanos.addAndGet(DiskSpeed.SAMPLE.toNanos()));
    threadOfNextTask();
    checkAfter(DiskTasks.MIN_CHECK_INTERVAL);
    assertThat(threadOfNextTask()).isEqualTo(POOL);
  }

  @Test
  void replacesThreadOfBlockedTask() {
    var queued = new CompletableFuture<Thread>();
    Thread blocked = block(reporting(queued));
    var heartbeat = new CompletableFuture<Thread>();
    reactor.execute(reporting(heartbeat));

    checkAfter(DiskTasks.MIN_CHECK_INTERVAL);
    checkAfter(DiskTasks.MIN_CHECK_INTERVAL);

    assertThat(result(heartbeat)).isNotSameAs(blocked);
    assertThat(result(queued).getName()).isEqualTo(POOL);
    disk.complete(null);
    await().until(() -> !blocked.isAlive());
  }

  @Test
  void usesPoolUntilBlockedTaskEnds() {
    Thread blocked = block(() -> {});
    for (int i = 0; i < 5; i++) checkAfter(DiskSpeed.SLOW_FOR);
    assertThat(threadOfNextTask()).isEqualTo(POOL);
    disk.complete(null);
    await().until(() -> !blocked.isAlive());
    checkAfter(DiskSpeed.SLOW_FOR);
    checkAfter(DiskSpeed.SLOW_FOR);
    assertThat(threadOfNextTask()).isEqualTo(REACTOR);
  }

  /** The reactor may sleep, and the old thread takes no further task. */
  @Test
  void runsTaskThatReplacedThreadSubmits() {
    var begun = new CompletableFuture<Thread>();
    var response = new CompletableFuture<Thread>();
    submit(() -> {
      reporting(begun).run();
      disk.join();
      reactor.execute(reporting(response));
    });
    result(begun);
    checkAfter(DiskTasks.MIN_CHECK_INTERVAL);
    checkAfter(DiskTasks.MIN_CHECK_INTERVAL);
    var replacement = new CompletableFuture<Thread>();
    reactor.execute(reporting(replacement));
    await().until(() -> result(replacement).getState() == Thread.State.WAITING);
    disk.complete(null);
    assertThat(result(response)).isSameAs(result(replacement));
  }

  @Test
  void keepsThreadWhenChecksFollowAtOnce() {
    Thread blocked = block(() -> {});
    checkAfter(DiskTasks.MIN_CHECK_INTERVAL);
    checkAfter(Duration.ofMillis(1));
    disk.complete(null);
    var next = new CompletableFuture<Thread>();
    submit(reporting(next));
    assertThat(result(next)).isSameAs(blocked);
  }

  @Test
  void postponesNothingWithoutQueuedTasks() {
    var later = new CompletableFuture<Optional<Executor>>();
    submit(() -> later.complete(DiskTasks.afterQueuedTasks()));

    assertThat(later).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(Optional.empty());
    assertThat(DiskTasks.afterQueuedTasks()).isEmpty();
  }

  @Test
  void replacesThreadOfBlockedTaskThatWasPostponed() {
    var queued = new CompletableFuture<Thread>();
    var begun = new CompletableFuture<Thread>();
    Runnable hanging =
        () -> {
          reporting(begun).run();
          disk.join();
        };
    submit(() -> {
      reactor.execute(reporting(queued));
      DiskTasks.afterQueuedTasks().orElseThrow().execute(hanging);
    });
    assertThat(result(begun)).isSameAs(result(queued));
    var heartbeat = new CompletableFuture<Thread>();
    reactor.execute(reporting(heartbeat));

    checkAfter(DiskTasks.MIN_CHECK_INTERVAL);
    checkAfter(DiskTasks.MIN_CHECK_INTERVAL);

    assertThat(result(heartbeat)).isNotSameAs(result(begun));
  }

  /** Starts a task that waits for the disk, with another behind it, and returns its thread. */
  private Thread block(Runnable behind) {
    var begun = new CompletableFuture<Thread>();
    reactor.execute(() -> {
      tasks.execute(() -> {
        reporting(begun).run();
        disk.join();
      });
      tasks.execute(behind);
    });
    return result(begun);
  }

  private void checkAfter(Duration time) {
    nanos.addAndGet(time.toNanos());
    tasks.check();
  }

  private void submit(Runnable task) {
    reactor.execute(() -> tasks.execute(task));
  }

  /** Returns when the task is counted. */
  private String threadOfNextTask() {
    var thread = new CompletableFuture<Thread>();
    submit(reporting(thread));
    String name = result(thread).getName();
    var after = new CompletableFuture<Thread>();
    reactor.execute(reporting(after));
    result(after);
    return name;
  }

  private static Runnable reporting(CompletableFuture<Thread> thread) {
    return () -> thread.complete(Thread.currentThread());
  }

  private static Thread result(CompletableFuture<Thread> thread) {
    return thread.orTimeout(30, TimeUnit.SECONDS).join();
  }
}
