package io.gramme.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.gramme.storage.engine.StorageSettings;
import org.junit.jupiter.api.Test;

/** The engine receives what the heap and the JVM leave. */
class MemoryBudgetTest {

  private static final long MIB = 1 << 20;
  private static final long GIB = 1 << 30;
  private static final ProcessLimits HOST = new ProcessLimits(64 * GIB, 2, 65_536);
  private static final ProcessLimits CONTAINER = new ProcessLimits(GIB, 2, 65_536);

  private static MemoryBudget budget(ProcessLimits limits, String settings) {
    MemoryBudget read =
        MemoryBudget.from(
            ConfigFactory.parseString("gramme { " + settings + " }")
                .withFallback(ConfigFactory.parseResources("gramme-node.conf"))
                .resolve());
    return new MemoryBudget(
        limits, read.statedBytes(), read.cacheBytes(), read.writeBufferBytes(), read.frameBytes());
  }

  @Test
  void fillsButNeverExceedsTheStatedMemory() {
    for (long bytes = 768 * MIB; bytes <= 64 * GIB; bytes += bytes / 7)
      for (int cores : new int[] {1, 2, 8, 32}) {
        MemoryPlan plan =
            budget(new ProcessLimits(64 * GIB, cores, 1_024), "memory = " + bytes).plan(bytes / 4);
        assertThat(plan.totalBytes()).isBetween(bytes - 2 * MIB, bytes);
        assertThat(plan.warning()).isEmpty();
      }
  }

  @Test
  void fitsTheSmallestMemory() {
    assertThat(budget(HOST, "memory = 512 MiB").plan(128 * MIB).warning()).isEmpty();
  }

  @Test
  void hasALargeCacheInOneGibibyte() {
    StorageSettings.Memory engine = budget(HOST, "memory = 1 GiB").plan(256 * MIB).engine();
    assertThat(engine.cacheBytes()).isGreaterThanOrEqualTo(256 * MIB);
  }

  @Test
  void keepsEntriesInAQuarterOfTheCache() {
    assertThat(budget(HOST, "").plan(8 * GIB).engine().entryCacheBytes()).isEqualTo(2 * GIB);
  }

  @Test
  void leavesDirectBuffersToTheTransportAndTheSockets() {
    MemoryBudget budget = budget(HOST, "");
    assertThat(budget.plan(GIB, 127 * MIB).engine().entryCacheBytes()).isEqualTo(50 * MIB);
    assertThat(budget.plan(GIB, 16 * MIB).engine().entryCacheBytes()).isZero();
  }

  @Test
  void leavesRoomForThePageCacheWithoutTheSetting() {
    assertThat(budget(HOST, "").plan(4 * GIB).engine().cacheBytes()).isEqualTo(8 * GIB);
    for (int cores : new int[] {1, 4, 64})
      assertThat(budget(new ProcessLimits(GIB, cores, 1_024), "").plan(256 * MIB).totalBytes())
          .isLessThanOrEqualTo(896 * MIB);
  }

  @Test
  void shrinksTheEngineBesideTheHeapOfReleasedOptions() {
    assertThat(budget(CONTAINER, "").plan(512 * MIB).totalBytes()).isLessThanOrEqualTo(896 * MIB);
  }

  @Test
  void keepsStatedSizesAndAdaptsTheOthers() {
    MemoryBudget budget = budget(HOST, "memory = 1 GiB, storage.cache-bytes = 500 MiB");
    assertThat(budget.largestHeapBytes()).isBetween(128 * MIB, 255 * MIB);
    MemoryPlan plan = budget.plan(budget.largestHeapBytes());
    assertThat(plan.engine().cacheBytes()).isEqualTo(500 * MIB);
    assertThat(plan.totalBytes()).isBetween(GIB - MIB, GIB);

    plan = budget(HOST, "memory = 1 GiB, storage.write-buffer-bytes = 128 MiB").plan(256 * MIB);
    assertThat(plan.engine().writeBufferBytes()).isEqualTo(128 << 20);
    assertThat(plan.totalBytes()).isBetween(GIB - 2 * MIB, GIB);
  }

  @Test
  void rejectsSizesAboveTheStatedMemory() {
    MemoryPlan plan = budget(HOST, "memory = 1 GiB, storage.cache-bytes = 1 GiB").plan(128 * MIB);
    assertThatThrownBy(plan::requireStatedLimit)
        .isInstanceOf(SettingRefusedException.class)
        .hasMessageContainingAll(
            "has 1024 MiB (gramme.memory)", "gramme.storage.cache-bytes of 1024 MiB", "-Xmx");
  }

  @Test
  void onlyWarnsOfSizesAboveTheMachine() {
    MemoryPlan plan = budget(CONTAINER, "").plan(2 * GIB);
    plan.requireStatedLimit();
    assertThat(plan.warning().orElseThrow()).contains("1024 MiB (machine or container)", "-Xmx");
  }

  @Test
  void followsTheContainerWhenTheSettingIsLarger() {
    MemoryPlan plan = budget(CONTAINER, "memory = 4 GiB").plan(256 * MIB);
    assertThat(plan.engine()).isEqualTo(budget(CONTAINER, "").plan(256 * MIB).engine());
    assertThat(plan.warning().orElseThrow()).contains("gramme.memory of 4096 MiB has no effect");
  }

  @Test
  void followsCoresAndTheLimitOfFiles() {
    StorageSettings.Memory small = engine(new ProcessLimits(64 * GIB, 1, 1_024));
    StorageSettings.Memory large = engine(new ProcessLimits(64 * GIB, 12, 65_536));
    assertThat(small.backgroundThreads()).isEqualTo(2);
    assertThat(large.backgroundThreads()).isEqualTo(6);
    assertThat(small.openFiles()).isEqualTo(204);
    assertThat(large.openFiles()).isEqualTo(13_107);
  }

  private static StorageSettings.Memory engine(ProcessLimits limits) {
    return budget(limits, "").plan(GIB).engine();
  }
}
