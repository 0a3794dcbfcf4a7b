package io.gramme.storage;

import static io.gramme.storage.Cart.CART;
import static io.gramme.storage.Cart.holding;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Durability;
import io.gramme.core.model.ReapMark;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.StorageSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OutdatedDataTest {

  private static final StorageSettings SETTINGS = EngineContract.SMALL;
  private static final int LATER = 1_000;

  private final SecureRandom random = new SecureRandom();
  @AutoClose private final Scratch scratch = Scratch.create();
  private final Path data = scratch.at("data");

  @Test
  void startsEmptyWhenDataIsOutdated() throws IOException {
    DataDirectory before = filled();
    Files.createDirectories(data.resolve("hints/db"));
    Files.createDirectories(data.resolve("journal"));
    before.reaping().store(new ReapMark(4, 4));
    before.requestSetAside("reap mark 4, agreed 7");
    before.close();

    DataDirectory after = open(LATER);
    assertThat(after.store(1).get(CART)).isEqualTo(LocalRecord.NONE);
    assertThat(after.nodeId()).isEqualTo(before.nodeId());
    assertThat(after.directoryId()).as("as after a new disk").isNotEqualTo(before.directoryId());
    assertThat(after.incarnation()).isNotEqualTo(before.incarnation());
    assertThat(after.startCount()).isEqualTo(LATER);
    assertThat(after.reaping().mark()).isEqualTo(ReapMark.NEW);
    assertThat(after.repairs().isEmptied()).isTrue();
    assertThat(after.damageSetAside()).isFalse();
    Path aside = data.resolve("outdated-1");
    assertThat(after.repairs().reasons()).containsOnlyKeys(LATER);
    assertThat(after.repairs().reasons().get(LATER)).contains(aside.toString());
    assertThat(aside.resolve("db")).isNotEmptyDirectory();
    assertThat(aside.resolve("hints/db")).exists();
    assertThat(data.resolve("hints")).doesNotExist();
    assertThat(data.resolve("journal")).exists();
    after.repairs().complete(LATER);
    assertThat(after.repairs().isEmptied()).isFalse();
    after.close();

    try (DataDirectory again = open(LATER)) {
      assertThat(again.startCount()).isEqualTo(LATER + 1);
      assertThat(again.directoryId()).isEqualTo(after.directoryId());
    }
  }

  @Test
  void setsRingAndUsersAsideAfterLeave() throws IOException {
    try (DataDirectory before = filled()) {
      for (String name : List.of("journal", "snapshots", "access", "backups"))
        Files.createDirectories(data.resolve(name));
      before.requestNewMembership();
    }

    try (DataDirectory after = open(LATER)) {
      assertThat(after.store(1).get(CART)).isEqualTo(LocalRecord.NONE);
      assertThat(data.resolve("outdated-1").toFile().list())
          .contains("db", "journal", "snapshots", "access")
          .doesNotContain("backups");
    }
  }

  @Test
  void setsRestAsideWhenCrashInterruptsIt() throws IOException {
    DataDirectory before = filled();
    before.requestSetAside("outdated");
    before.close();
    Files.createDirectories(data.resolve("outdated-1"));
    Files.createDirectories(data.resolve("hints"));
    Files.move(data.resolve("hints"), data.resolve("outdated-1/hints"));
    try (DataDirectory after = open(LATER)) {
      assertThat(after.store(1).get(CART)).isEqualTo(LocalRecord.NONE);
      assertThat(data.resolve("outdated-1/db")).isNotEmptyDirectory();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "LEVELDB_JAVA", "ROCKSDB"})
  void keepsEngineAlsoWhenCrashFollowsTheMove(EngineChoice engine) throws IOException {
    try (DataDirectory before =
        TestDirectory.at(data, SETTINGS.withEngine(engine)).randomness(random::nextLong).open()) {
      before.requestSetAside("outdated");
    }
    new OutdatedData(data).setAside(1);
    try (DataDirectory after =
        TestDirectory.at(data, SETTINGS.withEngine(EngineChoice.AUTO))
            .randomness(random::nextLong)
            .open()) {
      assertThat(after.engineKind().name()).isEqualTo(engine.name());
      assertThat(after.damageSetAside()).isFalse();
    }
  }

  @Test
  void keepsHighestReapMarkAfterRestart() {
    DataDirectory first = open(1);
    assertThat(first.reaping().mark()).isEqualTo(ReapMark.NEW);
    assertThat(first.reaping().store(new ReapMark(5, 3))).isEqualTo(new ReapMark(5, 3));
    assertThat(first.reaping().store(new ReapMark(4, 4))).isEqualTo(new ReapMark(5, 4));
    first.close();
    try (DataDirectory second = open(1)) {
      assertThat(second.reaping().mark()).isEqualTo(new ReapMark(5, 4));
    }
  }

  /** The data may be older than any reaping, unless its ring has never agreed on a mark. */
  @Test
  void returnsFirstMarkForDirectoryOfEarlierVersion() throws IOException {
    open(1).close();
    Files.delete(data.resolve("reap-mark"));
    try (DataDirectory upgraded = open(1)) {
      assertThat(upgraded.reaping().mark()).isEqualTo(ReapMark.FIRST);
      assertThat(upgraded.reaping().mark().isOlderThan(0)).isFalse();
      assertThat(upgraded.reaping().mark().isOlderThan(2)).isTrue();
    }
  }

  private DataDirectory filled() {
    DataDirectory directory = open(1);
    Answer answer = new Answer();
    directory.store(1).put(CART, LocalRecord.NONE, holding(1), Durability.OS, answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
    return directory;
  }

  private DataDirectory open(int firstStart) {
    return DataDirectory.open(data, Optional.empty(), firstStart, SETTINGS, random::nextLong);
  }
}
