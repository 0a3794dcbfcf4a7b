package io.gramme.reactor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The shipped dispatchers, with the real scheduler. */
class VnodeExecutorTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private interface Work {
    Runnable action();
  }

  private record ShortWork(Runnable action) implements Work, ShortCommand {}

  private record LongWork(Runnable action) implements Work {}

  @AutoClose("shutdownTestKit")
  private final ActorTestKit kit =
      ActorTestKit.create(
          ConfigFactory.parseResources("gramme-node.conf")
              .withOnlyPath("gramme.vnode-dispatcher")
              .withFallback(
                  ConfigFactory.parseResources("gramme-node.conf")
                      .withOnlyPath("pekko.actor.default-dispatcher")));

  @Test
  @Tag("cluster")
  void runsOnlyShortCommandsOnReactor() {
    assertThat(DiskReads.areReported()).as("Linux reports the disk reads of a thread").isTrue();
    ActorRef<Work> vnode = vnode();
    await().atMost(TIMEOUT).until(() -> isOnReactor(vnode, true));
    ActorRef<Work> idle = vnode();
    for (int i = 0; i < 100; i++) assertThat(isOnReactor(idle, false)).isFalse();
  }

  /** There are as many vnodes as the reactor has threads. */
  @Test
  void runsOtherActorsWhileVnodesBlock() throws InterruptedException {
    int threads = Runtime.getRuntime().availableProcessors();
    var disk = new CompletableFuture<Void>();
    var begun = new CountDownLatch(threads);
    List<ActorRef<Work>> vnodes = Stream.generate(this::vnode).limit(threads).toList();
    // Once the executor notices a blocked vnode, no other one returns to the reactor.
    if (DiskReads.areReported())
      await().atMost(TIMEOUT).until(() -> vnodes.stream().allMatch(it -> isOnReactor(it, true)));
    try {
      for (ActorRef<Work> vnode : vnodes) {
        send(
            vnode,
            new ShortWork(() -> {
              begun.countDown();
              disk.join();
            }));
      }
      assertThat(begun.await(1, TimeUnit.MINUTES)).isTrue();
      var heartbeat = new CountDownLatch(1);
      kit.system().executionContext().execute(heartbeat::countDown);
      assertThat(heartbeat.await(1, TimeUnit.MINUTES)).isTrue();
    } finally {
      disk.complete(null);
    }
  }

  private ActorRef<Work> vnode() {
    return kit.spawn(
        Behaviors.<Work>receiveMessage(work -> {
          work.action().run();
          return Behaviors.same();
        }),
        DispatcherSelector.fromConfig("gramme.vnode-dispatcher"));
  }

  private boolean isOnReactor(ActorRef<Work> vnode, boolean isShort) {
    var result = new CompletableFuture<Boolean>();
    Runnable report = () -> result.complete(Reactor.current().isPresent());
    send(vnode, isShort ? new ShortWork(report) : new LongWork(report));
    return result.orTimeout(1, TimeUnit.MINUTES).join();
  }

  /** Sends from a thread of the reactor, as the router of the vnodes does. */
  private void send(ActorRef<Work> vnode, Work work) {
    kit.system().executionContext().execute(() -> vnode.tell(work));
  }
}
