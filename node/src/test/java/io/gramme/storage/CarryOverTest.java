package io.gramme.storage;

import static io.gramme.storage.Cart.CART;
import static io.gramme.storage.Cart.holding;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.DotSequence;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.records.CarriedVersions;
import io.gramme.storage.records.HintStore.Hint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class CarryOverTest {

  private static final NodeId BOB = new NodeId("bob");
  private static final LocalRecord OLD = holding(9);
  private static final LocalRecord NEW = holding(10);

  private final SecureRandom random = new SecureRandom();
  @AutoClose private final Scratch scratch = Scratch.create();
  private final Path data = scratch.at("data");
  private StorageSettings settings = EngineContract.SMALL;

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "LEVELDB_JAVA", "ROCKSDB"})
  void keepsOnlyLaterVersionsAndNeededPartitionsAlsoAfterCrash(EngineChoice engine)
      throws IOException {
    settings = settings.withEngine(engine);
    try (DataDirectory records = open();
        DataDirectory hints = hintsOf(records)) {
      put(records, hints, 0, OLD);
      put(records, hints, 1, OLD.merge(NEW.siblings()));
      put(records, hints, 2, OLD);
      new CarryOver(records).request(new CarriedVersions(10, Set.of(2)));
      records.requestSetAside("outdated");
    }
    String request = Files.readString(data.resolve("carry-over"));

    for (int attempt = 0; attempt < 2; attempt++) {
      Files.writeString(data.resolve("carry-over"), request);
      try (DataDirectory records = open();
          DataDirectory hints = hintsOf(records)) {
        new CarryOver(records).perform(hints, settings);

        assertHas(records, hints, 0, LocalRecord.NONE);
        assertHas(records, hints, 1, NEW);
        assertHas(records, hints, 2, OLD);
        assertThat(records.repairs().isEmptied()).isTrue();
        assertThat(data.resolve("carry-over")).doesNotExist();
      }
    }
  }

  @Test
  void dropsRequestWhenCrashHasPreventedTheSettingAside() {
    try (DataDirectory records = open();
        DataDirectory hints = hintsOf(records)) {
      new CarryOver(records).request(new CarriedVersions(10, Set.of()));
      new CarryOver(records).perform(hints, settings);
      assertThat(data.resolve("carry-over")).doesNotExist();
    }
  }

  @Test
  void remembersFirstUseAfterRestart() {
    try (DataDirectory first = open()) {
      first.keptData().recordUse(5);
    }
    try (DataDirectory second = open()) {
      second.keptData().recordUse(8);
      assertThat(second.keptData().usedSinceMillis()).hasValue(5);
      second.keptData().clearUse();
      assertThat(second.keptData().usedSinceMillis()).isEmpty();
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "an earlier start has taken writes, 500, 300, 490",
    "the original of a snapshot has taken writes, 100, 300, 290",
    "the mark comes from a fast clock, 500, 2000, 490"
  })
  void keepsVersionsFromAfterTheLastReaping(String name, long used, long agreed, long since) {
    assertThat(
            CarriedVersions.beforeUseMillis(
                OptionalLong.of(used), agreed, 1000, Duration.ofMillis(20)))
        .as(name)
        .isEqualTo(since);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the ring has begun in format 6, 1800000000000, 0, 1800000000000",
    "the snapshot has switched after the reaping, 1700000000000, 1800000000000, 1700000000000",
    "version 0.6.0 has counted the reaping, 17, 1700000000000, 1700000000000",
    "a new disk has copied data of any age, 17, 0, 9223372036854775807"
  })
  void keepsVersionsThatNoReapedTombstoneCovers(
      String name, long agreed, long horizon, long since) {
    HybridTime first = HybridTime.ofMillis(horizon);
    assertThat(CarriedVersions.notAfterReaping(Long.MAX_VALUE, agreed, first))
        .as(name)
        .isEqualTo(since);
    assertThat(CarriedVersions.notAfterReaping(since - 10, agreed, first))
        .as("after an earlier use")
        .isEqualTo(since - 10);
  }

  private static void put(
      DataDirectory records, DataDirectory hints, int partition, LocalRecord it) {
    Answer ofRecord = new Answer();
    records.store(partition).put(CART, LocalRecord.NONE, it, Durability.OS, ofRecord);
    Answer ofHint = new Answer();
    hints.hints().put(BOB, partition, CART, new Hint(it, 1), Durability.OS, ofHint);
    assertThat(ofRecord.await()).isEqualTo(Answer.STORED);
    assertThat(ofHint.await()).isEqualTo(Answer.STORED);
  }

  private static void assertHas(
      DataDirectory records, DataDirectory hints, int partition, LocalRecord before) {
    var expected = new LocalRecord(before.siblings(), DotSequence.NONE, before.policy());
    assertThat(records.store(partition).get(CART)).isEqualTo(expected);
    assertThat(hints.hints().get(BOB, partition, CART).map(Hint::record).orElse(LocalRecord.NONE))
        .isEqualTo(expected);
  }

  private DataDirectory open() {
    return DataDirectory.open(data, Optional.empty(), 1, settings, random::nextLong);
  }

  private DataDirectory hintsOf(DataDirectory records) {
    return new HintDirectory(data.resolve("hints"), records).open(settings, random::nextLong);
  }
}
