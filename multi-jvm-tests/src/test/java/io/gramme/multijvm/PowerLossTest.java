package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * With the shipped settings, all acknowledged writes survive a loss of power at all nodes, and no
 * feed or mirror has a write that the ring lacks. {@link PowerLossWithoutSyncTest} is the control.
 */
@Tag("disks")
class PowerLossTest {

  @RegisterExtension static final Jvms JVMS = Jvms.three("power").withRedisPort().onMachines();
  @RegisterExtension static final Jvms TARGET = Jvms.one("power-target");

  @TempDir Path folder;

  @Test
  void keepsAcknowledgedWritesAndLeavesFeedAndMirrorEqual() throws InterruptedException {
    try (PowerLoss loss = PowerLoss.withDefaults(JVMS, folder)) {
      Mirror consumer = Mirror.of(Entrance.ORDERS, JVMS);
      loss.begin();
      Waiting.that("the mirror has copied the ring").until(this::mirrorOnce);
      Repetition following = Repetition.following(consumer);
      Repetition mirroring = new Repetition(() -> Duration.ofMillis(mirrorOnce() ? 100 : 1_000));
      try (following;
          mirroring) {
        loss.strike();
      }

      assertThat(loss.missing()).isEmpty();
      assertFeedEqualsRing(consumer, loss.clients());
      assertMirrorEqualsRing(loss.clients());
      assertThat(loss.acknowledgedWithoutSync(Duration.ofMillis(500))).isEmpty();
    }
  }

  /** A consumer that begins again would drop the keys that only it has. */
  private static void assertFeedEqualsRing(Mirror consumer, List<EntranceClient> clients) {
    Set<String> orders = new TreeSet<>();
    for (EntranceClient client : clients)
      if (client.writesOrders()) orders.addAll(client.keysAt(JVMS.node(1).client()));
    Waiting.that("the consumer is at the end").until(() -> consumer.read() && consumer.isAtEnd());
    assertThat(consumer.gaps()).isEmpty();
    assertThat(consumer.copy().keySet()).containsExactlyInAnyOrderElementsOf(orders);
  }

  private void assertMirrorEqualsRing(List<EntranceClient> clients) {
    Waiting.that("the mirror is current").until(this::mirrorOnce);
    StoreClient source = JVMS.node(1).client();
    StoreClient target = TARGET.node(1).client();
    for (EntranceClient client : clients) {
      assertThat(client.keysAt(target)).containsExactlyInAnyOrderElementsOf(client.keysAt(source));
      assertThat(client.countAt(target)).as("%s", client).isEqualTo(client.countAt(source));
    }
  }

  private boolean mirrorOnce() {
    List<String> words = new ArrayList<>(List.of("mirror", "--once"));
    words.add("--from=" + JVMS.node(1).client().address());
    words.add("--into=" + TARGET.node(1).client().address());
    words.add("--state=" + folder.resolve("mirror"));
    for (String type : PowerLoss.TYPES) words.add("--type=" + type);
    return new Operator(TARGET.node(1)).succeeds(words.toArray(String[]::new));
  }
}
