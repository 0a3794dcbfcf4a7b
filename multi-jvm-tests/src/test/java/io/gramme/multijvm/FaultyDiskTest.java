package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.soak.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The syncs of one member of five stall, or fail once. */
@Tag("disks")
class FaultyDiskTest {

  @RegisterExtension static final Jvms JVMS = Jvms.five("faulty-disk").onMachines();

  private static final int KEYS = 100;
  private static final Duration SLA = Duration.ofMillis(300);

  private final NodeProcess ill = JVMS.node(5);

  /** A request that waits for the stalled disk fails. A busy machine can delay a few others. */
  @Test
  void stalledDiskDelaysNoClientOfTheOthers() {
    useKeys("warm-up");
    ill.machine().stall();
    try {
      List<Duration> times = useKeys("stalled");
      assertThat(times.get(times.size() * 95 / 100)).as("%s", times).isLessThan(SLA);
      Waiting.that("hints show that the disk has stalled")
          .until(() -> JVMS.node(1).metric("gramme_hints") > 0);
    } finally {
      ill.machine().resume();
    }
    JVMS.all().forEach(NodeProcess::awaitNoHints);
  }

  /** Writes, reads and deletes keys at the healthy members, and returns the sorted times. */
  private static List<Duration> useKeys(String bucket) {
    List<Duration> times = new ArrayList<>();
    for (int i = 0; i < KEYS; i++) {
      StoreClient node = JVMS.node(1 + i % 4).client();
      ObjectPath path = ObjectPath.plain(bucket, "key" + i);
      times.add(timeOf(204, () -> node.put(path, "milk")));
      times.add(timeOf(200, () -> node.get(path)));
      times.add(timeOf(204, () -> node.send(node.request(path.path()).DELETE())));
    }
    Collections.sort(times);
    return times;
  }

  private static Duration timeOf(int status, Supplier<NodeResponse> request) {
    long startNanos = System.nanoTime();
    NodeResponse response = request.get();
    assertThat(response.status()).as("%s", response).isEqualTo(status);
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  /** The disk has zeros in place of the write whose sync has failed. */
  @Test
  void keepsWritesAfterFailedSyncThroughLossOfPower() {
    FeedBucket single = FeedBucket.plain("single");
    single.setProperties(ill.client(), "{\"n_val\":1}");
    for (StoreClient node : JVMS.clients())
      Waiting.that("n_val is 1").until(() -> node.properties("single").get("n_val").equals(1));
    ill.machine().failNextSync("db");
    int[] keys = {0};
    while (!ill.machine().hasFailedSync("db") && keys[0] < 10 * KEYS)
      ill.client().put(single.key("before" + keys[0]++), "milk");
    assertThat(ill.machine().hasFailedSync("db")).isTrue();
    List<ObjectPath> paths = new ArrayList<>();
    for (int i = 0; i < KEYS / 2; i++) paths.add(single.key("after" + i).with("pw", 1));
    for (ObjectPath path : paths)
      Waiting.that("writes resume").until(() -> ill.client().put(path, "milk").isAcknowledged());

    ill.kill();
    ill.machine().losePower(Machine.End.CUT, new SplittableRandom(1));
    JVMS.startAll();
    for (ObjectPath path : paths) {
      ObjectPath plain = single.key(path.key());
      assertThat(StoreClient.retrying(() -> ill.client().get(plain)).values())
          .as("%s", path)
          .containsExactly("milk");
    }
    assertThat(ill.jvm().output()).doesNotContain("is damaged");
  }

  @Test
  void storesHintsAfterFailedSync() {
    ill.machine().failNextSync("hints");
    JVMS.node(1).kill();
    int[] keys = {0};
    Waiting.that(ill + " has reopened its hints, and stores some")
        .until(() -> {
          long before =
              ill.machine().hasFailedSync("hints") ? ill.metric("gramme_hints") : Long.MAX_VALUE;
          for (int i = 0; i < 10; i++)
            ill.client().put(ObjectPath.plain("hinted", "key" + keys[0]++).with("w", 3), "milk");
          return ill.metric("gramme_hints") > before;
        });
  }

  @Test
  void storesPropertiesAfterFailedSyncOfTheJournal() {
    ill.machine().failNextSync("journal");
    ill.client().putProperties("during", "{\"r\":1}");
    assertThat(ill.machine().hasFailedSync("journal")).isTrue();
    Waiting.that(ill + " stores properties")
        .until(() -> ill.client().putProperties("after", "{\"r\":1}").isAcknowledged());
    assertThat(ill.jvm().output()).contains("journal after a failed write or sync");
  }
}
