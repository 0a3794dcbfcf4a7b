package io.gramme.service.backup.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.cluster.buckets.FilledReplicas;
import io.gramme.cluster.liveness.NodeAddress;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Durability;
import io.gramme.core.model.LogPage;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.model.Value;
import io.gramme.service.backup.files.BackupManifest.RingInfo;
import io.gramme.storage.Answer;
import io.gramme.storage.Cart;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.DiskFormat;
import io.gramme.storage.FirstStart;
import io.gramme.storage.LogReader;
import io.gramme.storage.Scratch;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.WaitingEngine;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.commit.SpaceGuard;
import io.gramme.storage.convert.Conversion;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.EngineMarker;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.engine.LevelEngine;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.ChangeLogs;
import io.gramme.storage.records.DatabaseSnapshot;
import io.gramme.storage.records.HintStore;
import io.gramme.storage.records.Store;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups of a running node, and the directories that are restored from them. */
@Tag("cluster")
class NodeBackupTest {

  private static final Duration GRACE = Duration.ofHours(24);
  private static final RingInfo RING = new RingInfo(3, 64, GRACE.toMillis());
  private static final NodeBackup.Options ALL =
      new NodeBackup.Options(RING, 100, () -> Long.MAX_VALUE);
  private static final BooleanSupplier NEVER = () -> false;
  private static final int PARTITION = 5;
  private static final int LAST_NUMBER = 20_000;

  private final SecureRandom random = new SecureRandom();
  private final Scratch scratch = Scratch.create();
  private final List<DataDirectory> opened = new ArrayList<>();
  private final BackupRepository repository = new BackupRepository(scratch.at("backups"));
  private long nowMillis = Instant.parse("2026-11-23T12:00:00Z").toEpochMilli();

  @AfterEach
  void closeAll() {
    opened.forEach(DataDirectory::close);
    scratch.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "LEVELDB_JAVA", "ROCKSDB"})
  void copiesOneMomentUnderLoad(EngineChoice engine) throws Exception {
    Running node = running("node", engine);
    AtomicInteger acknowledged = new AtomicInteger();
    BooleanSupplier isComplete = () -> acknowledged.get() >= LAST_NUMBER;
    Thread load =
        new Thread(() -> {
          for (int i = 0; i < LAST_NUMBER; i++) {
            node.put(i, Durability.OS);
            acknowledged.set(i + 1);
          }
        });
    load.start();
    int restored = 0;
    for (int round = 0; !isComplete.getAsBoolean() || round == 0; round++) {
      int before = acknowledged.get();
      BackupManifest backup = node.backup(ALL);
      int found = countedFromZero(restoredFrom(backup, "restored-" + round, engine));
      assertThat(found)
          .as("records of a backup begun after %s", before)
          .isGreaterThanOrEqualTo(before);
      restored++;
    }
    load.join();
    assertThat(restored).isPositive();
    assertThat(node.root.resolve("backup-staging")).doesNotExist();
  }

  @Test
  void namesDataDirectoryThatHasVanished() throws IOException {
    Running node = running("node", EngineChoice.AUTO);
    Path moved = Files.move(node.root, scratch.at("moved"));
    assertThatThrownBy(() -> node.backup(ALL))
        .isInstanceOf(DirectoryRefusedException.class)
        .hasMessageContaining(node.root + " was deleted, moved or unmounted");
    Files.move(moved, node.root);
  }

  @Test
  void restoresFormatWithFirstHorizon() throws IOException {
    Running node = running("node", EngineChoice.AUTO);
    BackupManifest earlier = node.backup(ALL);
    var latest = new DiskFormat(6, HybridTime.ofMillis(17));
    node.directory.store(latest);
    BackupManifest later = node.backup(ALL);

    assertThat(later.text()).startsWith("format=6\n");
    assertThat(restoredFrom(later, "later", EngineChoice.AUTO).format()).isEqualTo(latest);
    assertThat(restoredFrom(earlier, "earlier", EngineChoice.AUTO).format().number()).isEqualTo(5);
  }

  @Test
  void includesWritesAcknowledgedFromMemory() {
    Running node = running("node", EngineChoice.AUTO);
    for (int i = 0; i < 50; i++) node.put(i, Durability.BUFFERED);
    assertThat(countedFromZero(restoredFrom(node.backup(ALL), "restored", EngineChoice.AUTO)))
        .isEqualTo(50);
  }

  @Test
  void losesChangeLogsInARestoreButNotInAConversion() {
    Bucket shop = Cart.CART.bucket();
    Running node = running("node", EngineChoice.LEVELDB_JNI);
    node.directory.changeLogs().follow(shop::equals, () -> nowMillis);
    LogReader reader = LogReader.now(shop, node.directory.changeLogs());
    node.put(0, Durability.OS);
    BackupManifest backup = node.backup(ALL);
    opened.forEach(DataDirectory::close);
    Conversion.of(node.root, EngineContract.SMALL).run(progress -> {});

    ChangeLogs converted = open(node.root, EngineChoice.ROCKSDB).changeLogs();
    converted.follow(shop::equals, () -> nowMillis);
    LogPage page = reader.page(converted, 10);
    assertThat(page.isContinued()).isTrue();
    assertThat(page.entries()).hasSize(1);
    ChangeLogs restored = restoredFrom(backup, "restored", EngineChoice.AUTO).changeLogs();
    restored.follow(shop::equals, () -> nowMillis);
    assertThat(reader.page(restored, 10).id()).isNotEqualTo(page.id());
  }

  @Test
  void copiesSeveralLogsOfRocksDb() throws IOException {
    Path folder = Files.createDirectories(scratch.at("db"));
    Path copy = scratch.at("copy");
    new EngineMarker(folder).write(EngineKind.ROCKSDB);
    byte[] large = new byte[2 * EngineContract.SMALL.memory().writeBufferBytes()];
    random.nextBytes(large);
    SpaceGuard space = new SpaceGuard(() -> Long.MAX_VALUE, 0, System::nanoTime);
    try (Engine engine = EngineKind.ROCKSDB.open(folder, EngineContract.SMALL);
        GroupCommit writer = new GroupCommit(engine, EngineContract.SMALL, space, reason -> {})) {
      // The write after a large one begins a new log, and a table for the old one.
      put(engine, 0, large);
      put(engine, 1, new byte[1]);
      engine.withStableFiles(() -> {
        put(engine, 2, large);
        put(engine, 3, new byte[1]);
        assertThatCode(() -> new DatabaseSnapshot(engine, writer, folder).copyTo(copy))
            .doesNotThrowAnyException();
      });
    }
    assertThat(Scratch.files(copy, FolderInspection.LOGS)).hasSizeGreaterThan(1);
    assertThat(Scratch.files(copy, FolderInspection.TABLES)).isNotEmpty();
    try (Engine engine = EngineKind.ROCKSDB.open(copy, EngineContract.SMALL)) {
      for (byte key = 0; key < 4; key++)
        assertThat(engine.get(new byte[] {key})).contains(key % 2 == 0 ? large : new byte[1]);
    }
  }

  private static void put(Engine engine, int key, byte[] value) {
    engine.write(List.of(new EntryChange.Put(new byte[] {(byte) key}, value)), false);
  }

  @Test
  void restoresBackupsFromBeforeAndAfterConversion() {
    Running level = running("node", EngineChoice.LEVELDB_JNI);
    for (int i = 0; i < 500; i++) level.put(i, Durability.OS);
    BackupManifest before = level.backup(ALL);
    opened.forEach(DataDirectory::close);
    Conversion.of(level.root, EngineContract.SMALL).run(progress -> {});
    Running rocks = running("node", EngineChoice.ROCKSDB);
    for (int i = 500; i < 1_000; i++) rocks.put(i, Durability.OS);
    BackupManifest after = rocks.backup(ALL);

    assertThat(countedFromZero(restoredFrom(after, "after", EngineChoice.AUTO))).isEqualTo(1_000);
    assertThat(countedFromZero(restoredFrom(before, "before", EngineChoice.AUTO))).isEqualTo(500);
    Path converted = restore(before, "converted");
    Conversion.of(converted, EngineContract.SMALL).run(progress -> {});
    assertThat(countedFromZero(open(converted, EngineChoice.ROCKSDB))).isEqualTo(500);
  }

  /** With small buffers, one compaction of RocksDB can replace all tables between the backups. */
  @Test
  void copiesOnlyNewFilesInSecondBackup() throws IOException {
    Running node = running("node", EngineChoice.LEVELDB_JNI);
    for (int i = 0; i < 2_000; i++) node.put(i, Durability.OS);
    NodeBackup.Result first = node.result(ALL);
    for (int i = 2_000; i < 2_100; i++) node.put(i, Durability.OS);
    NodeBackup.Result second = node.result(ALL);
    assertThat(second.written()).isLessThan(first.manifest().bytes() / 2);
    assertThat(countedFromZero(restoredFrom(first.manifest(), "first", EngineChoice.AUTO)))
        .isEqualTo(2_000);
    assertThat(countedFromZero(restoredFrom(second.manifest(), "second", EngineChoice.AUTO)))
        .isEqualTo(2_100);
  }

  @Test
  void deletesOldBackupsAndTheirFiles() throws IOException {
    Running node = running("node", EngineChoice.AUTO);
    for (int i = 0; i < 5; i++) {
      for (int j = 0; j < 400; j++) node.put(i * 400 + j, Durability.OS);
      node.backup(ALL);
    }
    NodeBackup.Result last = node.result(new NodeBackup.Options(RING, 2, () -> Long.MAX_VALUE));
    assertThat(last.pruned()).isEqualTo(4);
    List<Path> left = repository.manifests();
    assertThat(left).hasSize(2);
    List<String> named = new ArrayList<>();
    for (Path each : left)
      BackupManifest.read(each).files().forEach(file -> named.add(file.sha256()));
    assertThat(Scratch.files(repository.files(), ".*"))
        .extracting(file -> file.getFileName().toString())
        .containsExactlyInAnyOrderElementsOf(named.stream().distinct().toList());
    for (Path each : left) {
      BackupManifest backup = BackupManifest.read(each);
      assertThat(countedFromZero(restoredFrom(backup, backup.name(), EngineChoice.AUTO)))
          .isEqualTo(2_000);
    }
  }

  @Test
  void changesIncarnationAndRequiresRepairAfterRestore() {
    Running node = running("node", EngineChoice.AUTO);
    node.directory.repairs().complete(1);
    node.put(0, Durability.OS);
    DataDirectory restored = restoredFrom(node.backup(ALL), "restored", EngineChoice.AUTO);
    assertThat(restored.nodeId()).isEqualTo(node.directory.nodeId());
    assertThat(restored.directoryId()).isNotEqualTo(node.directory.directoryId());
    assertThat(restored.incarnation()).isNotEqualTo(node.directory.incarnation());
    assertThat(restored.startCount())
        .isGreaterThan(node.directory.startCount())
        .isGreaterThan(new FirstStart(Instant.ofEpochMilli(nowMillis)).count());
    assertThat(restored.repairs().reasons().values())
        .singleElement()
        .asString()
        .contains("restored from the backup");
    assertThat(restored.damageSetAside()).isFalse();
  }

  @Test
  void restoredDirectoryHasTheReapMarkOfItsBackup() {
    Running node = running("node", EngineChoice.AUTO);
    node.directory.reaping().store(new ReapMark(7, 6));

    DataDirectory restored = restoredFrom(node.backup(ALL), "restored", EngineChoice.AUTO);

    assertThat(restored.reaping().mark()).isEqualTo(new ReapMark(7, 6));
    assertThat(restored.repairs().isRestored()).isTrue();
    assertThat(restored.reaping().isCurrentAt(nowMillis)).isFalse();
  }

  @Test
  void restoredDirectoryIsIncompleteIfItsNodeWasNotRepaired() {
    Running node = running("node", EngineChoice.AUTO);
    DataDirectory early = restoredFrom(node.backup(ALL), "early", EngineChoice.AUTO);
    node.directory.repairs().pending().forEach(node.directory.repairs()::complete);
    DataDirectory late = restoredFrom(node.backup(ALL), "late", EngineChoice.AUTO);

    assertThat(late.repairs().isIncompleteBackup()).isFalse();
    assertThat(early.repairs().isIncompleteBackup()).isTrue();
    early.repairs().pending().forEach(early.repairs()::complete);
    assertThat(early.repairs().isIncompleteBackup()).isFalse();
  }

  @Test
  void restoredDirectoryHasLostDataUnlessItsWholeRingIsRestored() {
    Running node = running("node", EngineChoice.AUTO);
    DataDirectory restored = restoredFrom(node.backup(ALL), "restored", EngineChoice.AUTO);

    restored
        .copies()
        .repairIfCopied(new NodeAddress(7, "disk", "ann:8098").inherited().startCount(), 0);
    assertThat(restored.repairs().lostData().millis()).isZero();
    restored.copies().repairIfCopied(restored.previousStart(), 0);
    assertThat(restored.repairs().lostData().millis()).isPositive();
  }

  @Test
  void backupWithoutReapMarkIsCurrentDuringTheGracePeriod() throws IOException {
    BackupManifest made = running("node", EngineChoice.AUTO).backup(ALL);
    repository.publish(
        new BackupManifest(made.origin(), RING, made.takenMillis(), made.run(), made.files()));
    long endMillis = made.takenMillis() + GRACE.toMillis();

    DataDirectory restored = restoredFrom(made, "restored", EngineChoice.AUTO);

    assertThat(restored.reaping().mark()).isEqualTo(ReapMark.FIRST);
    assertThat(restored.reaping().isCurrentAt(endMillis)).isTrue();
    assertThat(restored.reaping().isCurrentAt(endMillis + 1)).isFalse();
  }

  @Test
  void usesNewDotsAfterRestore() {
    Running node = running("node", EngineChoice.AUTO);
    Dot first = write(node.directory, "first");
    BackupManifest backup = node.backup(ALL);
    Dot later = write(node.directory, "after the backup");
    assertThat(later.writerId()).isEqualTo(first.writerId());
    DataDirectory restored = restoredFrom(backup, "restored", EngineChoice.AUTO);
    Dot after = write(restored, "after");
    assertThat(after).isNotEqualTo(later);
    assertThat(after.writerId()).isNotEqualTo(first.writerId());
  }

  @Test
  void restoresHints() {
    Running node = running("node", EngineChoice.AUTO);
    HintStore.Hint hint = new HintStore.Hint(Cart.holding(7), 12);
    Answer stored = new Answer();
    node.hints.hints().put(Cart.ANN, PARTITION, Cart.CART, hint, Durability.OS, stored);
    assertThat(stored.await()).isEqualTo(Answer.STORED);
    Path root = restore(node.backup(ALL), "restored");
    DataDirectory hints = open(root.resolve("hints"), EngineChoice.AUTO);
    assertThat(hints.hints().get(Cart.ANN, PARTITION, Cart.CART)).contains(hint);
    assertThat(hints.incarnation()).isNotEqualTo(node.hints.incarnation());
  }

  @ParameterizedTest
  @ValueSource(strings = {"flipped", "cut", "missing"})
  void refusesDamagedBackup(String how) throws IOException {
    Running node = running("node", EngineChoice.AUTO);
    for (int i = 0; i < 2_000; i++) node.put(i, Durability.OS);
    BackupManifest backup = node.backup(ALL);
    BackupManifest.Entry victim =
        backup.files().stream().filter(file -> file.bytes() > 1_000).reduce((a, b) -> b).get();
    Path file = repository.fileOf(victim.sha256());
    switch (how) {
      case "flipped" -> Scratch.flip(file, 500);
      case "cut" -> Scratch.cut(file, 500);
      default -> Files.delete(file);
    }
    assertThatThrownBy(() -> restore(backup, "restored"))
        .isInstanceOf(DirectoryRefusedException.class)
        .hasMessageContaining(victim.sha256());
    assertThat(scratch.at("restored"))
        .satisfiesAnyOf(
            root -> assertThat(root).doesNotExist(), root -> assertThat(root).isEmptyDirectory());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void manifestWithFeedsStatesWhetherRingHasConsistentTypes(boolean isConsistent)
      throws IOException {
    BackupManifest backup =
        new BackupManifest(
            new DiskFormat(4, HybridTime.ZERO),
            new BackupManifest.Origin(new NodeId("ann"), "0".repeat(16), 1, 1, false),
            new RingInfo(3, 64, 0, FilledReplicas.UNKNOWN, isConsistent),
            1,
            Optional.empty(),
            Optional.empty(),
            List.of());
    Path file = Files.writeString(scratch.at("feeds.backup"), backup.text());
    assertThat(BackupManifest.read(file).hasConsistentTypes()).isEqualTo(isConsistent);
  }

  @Test
  void refusesChangedManifest() throws IOException {
    Running node = running("node", EngineChoice.AUTO);
    Path manifest = repository.manifestOf(node.backup(ALL).name());
    String text = Files.readString(manifest);
    assertRefused(manifest, text.replace("taken=1", "taken=2"), "checksum");
    assertRefused(manifest, text.substring(0, text.length() / 2), "cut short");
    assertRefused(manifest, text.replace("format=5", "format=9"), "format 9");
    assertRefused(manifest, "{}", "no format");
    assertRefused(manifest, "", "no format");
  }

  private static void assertRefused(Path manifest, String text, String reason) throws IOException {
    Files.writeString(manifest, text);
    assertThatThrownBy(() -> BackupManifest.read(manifest))
        .isInstanceOf(DirectoryRefusedException.class)
        .hasMessageContaining(reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"../identity", "/etc/passwd", "db/../../identity", "identity", "db/a/b"})
  void refusesPathOutsideDatabase(String path) {
    assertThatThrownBy(() -> new BackupManifest.Entry(path, 1, "0".repeat(64)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void refusesToRestoreIntoFilledDirectory() throws IOException {
    Running node = running("node", EngineChoice.AUTO);
    BackupManifest backup = node.backup(ALL);
    Files.createDirectories(scratch.at("restored"));
    Files.writeString(scratch.at("restored").resolve("precious"), "mine");
    assertThatThrownBy(() -> restore(backup, "restored"))
        .isInstanceOf(DirectoryRefusedException.class)
        .hasMessageContaining("not empty");
    assertThat(scratch.at("restored").resolve("precious")).hasContent("mine");
  }

  @Test
  void restoresAgainWhenRestoreWasKilled() {
    Running node = running("node", EngineChoice.AUTO);
    node.put(0, Durability.OS);
    BackupManifest backup = node.backup(ALL);
    Path root = scratch.at("restored");
    AtomicInteger pieces = new AtomicInteger();
    new BackupRestore(repository.manifestOf(backup.name()), root)
        .restore(
            random::nextLong,
            Instant.ofEpochMilli(nowMillis),
            bytes -> scratch.copyOf(root, "killed-" + pieces.incrementAndGet()));
    assertThat(pieces.get()).isGreaterThan(3);
    for (int i = 1; i <= pieces.get(); i++) {
      Path killed = scratch.at("killed-" + i);
      assertThatThrownBy(() -> open(scratch.copyOf(killed, "started"), EngineChoice.AUTO))
          .isInstanceOf(DirectoryRefusedException.class);
      delete(scratch.at("started"));
    }
    assertThat(countedFromZero(restoredFrom(backup, "killed-3", EngineChoice.AUTO))).isEqualTo(1);
  }

  private static void delete(Path folder) {
    try {
      new DurableFolder(folder).delete();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void keepsOlderBackupsWhenStopped() throws IOException {
    Running node = running("node", EngineChoice.AUTO);
    for (int i = 0; i < 500; i++) node.put(i, Durability.OS);
    BackupManifest whole = node.backup(ALL);
    for (int i = 500; i < 2_000; i++) node.put(i, Durability.OS);
    AtomicInteger asked = new AtomicInteger();
    nowMillis += 1_000;
    assertThatThrownBy(() ->
            node.nodeBackup().run(ALL, nowMillis, far -> {}, () -> asked.incrementAndGet() > 9))
        .isInstanceOf(StorageFailedException.class);
    assertThat(repository.manifests()).containsExactly(repository.manifestOf(whole.name()));
    assertThat(Scratch.files(repository.files(), ".*part")).isEmpty();
    assertThat(node.root.resolve("backup-staging")).doesNotExist();
    assertThat(countedFromZero(restoredFrom(whole, "older", EngineChoice.AUTO))).isEqualTo(500);
    assertThat(countedFromZero(restoredFrom(node.backup(ALL), "next", EngineChoice.AUTO)))
        .isEqualTo(2_000);
  }

  @Test
  void deletesItsCopiesWhenItFails() throws IOException {
    NodeBackup backup = running("node", EngineChoice.AUTO).nodeBackup();
    AtomicInteger copied = new AtomicInteger();
    assertThatThrownBy(() ->
            backup.run(ALL, nowMillis, far -> copied.set(far.files()), () -> copied.get() > 1))
        .isInstanceOf(StorageFailedException.class);
    assertThat(repository.files()).isEmptyDirectory();
  }

  @Test
  void failsBeforeItTakesTheRoomForWrites() {
    StorageSettings small = EngineContract.SMALL;
    var tooMuch = new StorageSettings.Safeguards(Long.MAX_VALUE / 2, 100, 30_000);
    var settings =
        new StorageSettings(
            small.engine(), small.memory(), small.batching(), small.queue(), tooMuch);
    Path root = scratch.at("full");
    DataDirectory directory =
        TestDirectory.at(root, settings).node(Cart.ANN).freeBytes(() -> Long.MAX_VALUE).open();
    opened.add(directory);
    var backup =
        new NodeBackup(root, directory, open(root.resolve("hints"), EngineChoice.AUTO), repository);
    assertThatThrownBy(() -> backup.run(ALL, nowMillis, far -> {}, NEVER))
        .hasMessageContaining("the disk is too full");
  }

  @Test
  void refusesMemoryEngine() {
    Running node = running("node", EngineChoice.MEMORY);
    assertThatThrownBy(() -> node.backup(ALL))
        .isInstanceOf(DirectoryRefusedException.class)
        .hasMessageContaining("memory engine");
    assertThat(repository.manifests()).isEmpty();
  }

  @Test
  void reportsBackupOlderThanGracePeriod() {
    Running node = running("node", EngineChoice.AUTO);
    BackupManifest backup = node.backup(ALL);
    long atTheEnd = backup.takenMillis() + GRACE.toMillis();
    assertThat(backup.problem(atTheEnd)).isEmpty();
    assertThat(backup.problem(atTheEnd + 1))
        .hasValueSatisfying(
            reason -> assertThat(reason).contains("1440 minutes old", "gramme.tombstones.grace"));
  }

  @Test
  @Timeout(60)
  void repeatsCopyWhenWriterNeedsNewTable() throws IOException {
    Path folder = scratch.at("db");
    Files.createDirectories(folder);
    Files.writeString(folder.resolve("engine"), EngineKind.LEVELDB_JAVA.name());
    WaitingEngine engine =
        new WaitingEngine(
            LevelEngine.open(EngineKind.LEVELDB_JAVA, folder, EngineContract.SMALL), 1);
    SpaceGuard space = new SpaceGuard(() -> Long.MAX_VALUE, 0, System::nanoTime);
    try (GroupCommit writer = new GroupCommit(engine, EngineContract.SMALL, space, reason -> {})) {
      new DatabaseSnapshot(engine, writer, folder).copyTo(scratch.at("frozen"));
      assertThat(engine.holds()).isEqualTo(2);
      assertThat(scratch.at("frozen").resolve("CURRENT")).exists();
    } finally {
      engine.close();
    }
  }

  /** The two directories of a node. */
  private final class Running {

    private final Path root;
    private final DataDirectory directory;
    private final DataDirectory hints;

    Running(Path root, EngineChoice engine) {
      this.root = root;
      this.directory = open(root, engine);
      this.hints = open(root.resolve("hints"), engine);
    }

    NodeBackup nodeBackup() {
      return new NodeBackup(root, directory, hints, repository);
    }

    NodeBackup.Result result(NodeBackup.Options options) {
      nowMillis += 1_000;
      return nodeBackup().run(options, nowMillis, far -> {}, NEVER);
    }

    BackupManifest backup(NodeBackup.Options options) {
      return result(options).manifest();
    }

    void put(int number, Durability durability) {
      NodeBackupTest.put(directory, number, durability);
    }
  }

  private Running running(String name, EngineChoice engine) {
    return new Running(scratch.at(name), engine);
  }

  private DataDirectory open(Path root, EngineChoice engine) {
    DataDirectory directory =
        TestDirectory.at(
                root, // Buffered writes stay in memory until a synced write follows.
                EngineContract.SMALL.withEngine(engine).withFlush(60_000, 5_000))
            .node(Cart.ANN)
            .randomness(random::nextLong)
            .open();
    opened.add(directory);
    return directory;
  }

  private Path restore(BackupManifest backup, String name) {
    Path root = scratch.at(name);
    new BackupRestore(repository.manifestOf(backup.name()), root)
        .restore(random::nextLong, Instant.ofEpochMilli(nowMillis), bytes -> {});
    return root;
  }

  private DataDirectory restoredFrom(BackupManifest backup, String name, EngineChoice engine) {
    return open(restore(backup, name), engine);
  }

  /**
   * The number of records. Their numbers must be consecutive, so that the copy shows one moment.
   */
  private static int countedFromZero(DataDirectory directory) {
    List<Integer> numbers = new ArrayList<>();
    directory
        .store(PARTITION)
        .forEach((key, record) ->
            numbers.add(Integer.parseInt(key.name().text().substring("cart".length()))));
    for (int i = 0; i < numbers.size(); i++) assertThat(numbers.get(i)).isEqualTo(i);
    assertThat(directory.store(PARTITION).recount()).as("entries that a recount corrects").isZero();
    return numbers.size();
  }

  private static void put(DataDirectory directory, int number, Durability durability) {
    Answer answer = new Answer();
    Store store = directory.store(PARTITION);
    store.put(
        Cart.key(number), store.get(Cart.key(number)), Cart.holding(number), durability, answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
  }

  private Dot write(DataDirectory directory, String text) {
    Store store = directory.store(PARTITION);
    LocalRecord before = store.get(Cart.CART);
    LocalRecord.Written written =
        before.write(
            new LocalRecord.Write(
                VersionVector.EMPTY, Value.text(text), HybridTime.ofMillis(nowMillis), 20),
            directory.incarnation(),
            random::nextLong);
    Answer answer = new Answer();
    store.put(Cart.CART, before, written.record(), Durability.OS, answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
    return written.version().dot();
  }
}
