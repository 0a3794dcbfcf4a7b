package io.gramme.storage;

import static io.gramme.storage.Cart.CART;
import static io.gramme.storage.Cart.holding;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Partitions;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StorageClosedException;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.Store;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DataDirectoryTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final StorageSettings SETTINGS = EngineContract.SMALL;

  private final SecureRandom random = new SecureRandom();
  private final Scratch scratch = Scratch.create();
  private final Path data = scratch.at("data");
  private final Queue<DataDirectory> opened = new ArrayDeque<>();

  @AfterEach
  void closeAll() {
    opened.forEach(DataDirectory::close);
    scratch.close();
  }

  @Test
  void generatesNodeIdForNewDirectory() {
    NodeId generated = reopened(SETTINGS).nodeId();
    assertThat(generated.value()).hasSize(32);
    assertThat(reopened(SETTINGS).nodeId()).isEqualTo(generated);
  }

  @Test
  void isNotCleanAfterFailedSyncOfItsLog() throws IOException {
    DataDirectory directory = reopened(SETTINGS);
    Files.move(data.resolve("db"), data.resolve("away"));
    Answer answer = new Answer();
    directory
        .writer()
        .submit(List.of(new EntryChange.Put(new byte[8], new byte[8])), Durability.OS, answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
    await().until(directory.logSync()::hasFailed);
    Files.move(data.resolve("away"), data.resolve("db"));
    assertThat(reopened(SETTINGS).past()).isEqualTo(Database.Past.CRASHED);
  }

  @Test
  void hasSameDirectoryIdOnlyInCopies() throws IOException {
    DataDirectory first = reopened(SETTINGS);
    String id = first.directoryId();
    assertThat(id).hasSize(16);
    assertThat(open(scratch.copyOf(data, "copy"), SETTINGS).directoryId()).isEqualTo(id);
    assertThat(reopened(SETTINGS).directoryId()).isEqualTo(id);
    assertThat(open(scratch.at("other"), SETTINGS).directoryId()).isNotEqualTo(id);
  }

  @Test
  void requiresRepairWhenDirectoryIsNew() throws IOException {
    DataDirectory first = reopened(SETTINGS);
    assertThat(first.repairs().pending()).containsExactly(1);
    assertThat(first.repairs().reasons().get(1)).contains("is new");
    assertThat(first.damageSetAside()).isFalse();
    assertThat(reopened(SETTINGS).repairs().pending()).containsExactly(1);
    for (DataDirectory each : opened) if (each.startCount() == 2) each.repairs().complete(1);
    assertThat(reopened(SETTINGS).repairs().pending()).isEmpty();
    opened.forEach(DataDirectory::close);
    new DurableFolder(data).delete();
    assertThat(reopened(SETTINGS).repairs().pending()).containsExactly(1);
  }

  @Test
  void returnsOneStorePerPartition() {
    DataDirectory directory = reopened(SETTINGS);
    assertThat(directory.store(7)).isSameAs(directory.store(7)).isNotSameAs(directory.store(8));
    assertThatThrownBy(() -> directory.store(Partitions.MAX_COUNT))
        .isInstanceOf(IndexOutOfBoundsException.class);
  }

  @Test
  void incrementsStartCountAtEveryStart() {
    assertThat(reopened(SETTINGS).startCount()).isEqualTo(1);
    DataDirectory second = reopened(SETTINGS);
    assertThat(second.startCount()).isEqualTo(2);
    assertThat(open(scratch.copyOf(data, "crashed"), SETTINGS).startCount()).isEqualTo(3);
  }

  @Test
  void eachStartUsesTheNextPortAlsoAfterVersionWithoutPortFile() throws IOException {
    startedAt(110, data).close();
    Files.delete(data.resolve("port"));
    List<Integer> ports = new ArrayList<>();
    for (int second : List.of(200, 200, 217))
      try (DataDirectory directory = startedAt(second, data)) {
        ports.add(directory.portOffset());
      }
    assertThat(ports).containsExactly(15, 0, 1);
  }

  /** With equal counts, both would continue the same dots. */
  @Test
  void detectsCopyThatStartsOneSecondAfterItsOriginal() {
    startedAt(100, data).close();
    Path copy = scratch.copyOf(data, "copy");
    try (DataDirectory original = startedAt(200, data);
        DataDirectory copied = startedAt(201, copy)) {
      assertThat(copied.copies().repairIfCopied(original.startCount(), 0)).isTrue();
    }
  }

  @Test
  void detectsCopyWhenPeerKnowsLaterStart() {
    startedAt(100, data).close();
    Path copy = scratch.copyOf(data, "copy");
    int since;
    try (DataDirectory original = startedAt(200, data)) {
      since = original.startCount();
      assertThat(original.copies().repairIfCopied(100, 0)).isFalse();
      assertThat(original.copies().repairIfCopied(since, 0)).isFalse();
    }
    try (DataDirectory copied = startedAt(300, copy)) {
      long incarnation = copied.incarnation();
      assertThat(copied.portOffset()).as("the next port").isEqualTo(101 % 16);
      assertThat(copied.copies().repairIfCopied(since, 0)).isTrue();
      assertThat(copied.incarnation()).isNotEqualTo(incarnation);
      assertThat(copied.repairs().reasons().get(copied.startCount())).contains("start " + since);
    }
  }

  @Test
  void detectsSnapshotOfLastRunOnceAndNeverTheOriginal() throws IOException {
    Path copy;
    long known;
    try (DataDirectory original = startedAt(100, data)) {
      original.syncMarks().raise();
      copy = scratch.copyOf(data, "copy");
      original.syncMarks().raise();
      known = original.syncMarks().own();
      assertThat(original.copies().repairIfCopied(0, known)).as("a mark of this start").isFalse();
    }
    try (DataDirectory original = startedAt(200, data)) {
      assertThat(original.copies().repairIfCopied(100, known)).isFalse();
    }
    // This start meets no peer.
    startedAt(200, copy).close();
    try (DataDirectory snapshot = startedAt(300, copy)) {
      assertThat(snapshot.copies().repairIfCopied(100, known)).isTrue();
    }
    try (DataDirectory restarted = startedAt(400, copy)) {
      assertThat(restarted.copies().repairIfCopied(100, known + 1)).isFalse();
    }
  }

  @Test
  void detectsCopyAlsoAfterStartWithClockFarAhead() {
    startedAt(1_500_000_000, data).close();
    Path copy = scratch.copyOf(data, "copy");
    int since;
    try (DataDirectory original = startedAt(200, data)) {
      since = original.startCount();
    }
    try (DataDirectory copied = startedAt(300, copy)) {
      assertThat(copied.portOffset()).as("the next port").isEqualTo(1);
      assertThat(copied.copies().repairIfCopied(since, 0)).isTrue();
    }
  }

  @Test
  void newDirectoryExceedsKnownStartAndStaysEmptied() {
    try (DataDirectory first = startedAt(100, data)) {
      assertThat(first.copies().exceedStart(Integer.MAX_VALUE)).isFalse();
      assertThat(first.copies().exceedStart(9_000)).isTrue();
    }
    try (DataDirectory second = startedAt(101, data)) {
      assertThat(second.startCount()).isBetween(9_001, 9_016);
      assertThat(second.repairs().isEmptied()).isTrue();
      assertThat(second.copies().repairIfCopied(9_000, 0)).as("a further restart").isFalse();
      assertThat(second.repairs().lostData().millis()).isPositive();
    }
    assertThat(data.resolve("known-start")).doesNotExist();
  }

  @Test
  void reportsLostDataIfAnotherDirectoryHasHadAnEqualCount() {
    startedAt(100, data).close();
    int known;
    try (DataDirectory refused = startedAt(101, data)) {
      refused.repairs().complete(100);
      known = refused.startCount();
      refused.copies().exceedStart(known);
    }
    try (DataDirectory restarted = startedAt(102, data)) {
      assertThat(restarted.copies().repairIfCopied(known, 0)).as("a further restart").isFalse();
      assertThat(restarted.repairs().lostData().millis()).isPositive();
    }
  }

  @Test
  void copyThatExceedsKnownStartContinuesNoDot() {
    long incarnation;
    try (DataDirectory copy = startedAt(100, data)) {
      copy.repairs().complete(100);
      incarnation = copy.incarnation();
      copy.copies().exceedStart(9_000);
    }
    try (DataDirectory restarted = startedAt(101, data)) {
      assertThat(restarted.incarnation()).isNotEqualTo(incarnation);
      assertThat(restarted.repairs().pending()).containsExactly(100);
    }
  }

  private static DataDirectory startedAt(int count, Path root) {
    return DataDirectory.open(
        root, Optional.of(new NodeId("ann")), count, SETTINGS, new SplittableRandom()::nextLong);
  }

  @ParameterizedTest
  @EnumSource(
      value = EngineChoice.class,
      names = {"LEVELDB_JNI", "LEVELDB_JAVA", "ROCKSDB"})
  void keepsIncarnationOnlyAfterCleanClose(EngineChoice engine) {
    StorageSettings settings = SETTINGS.withEngine(engine);
    long first = reopened(settings).incarnation();
    DataDirectory second = reopened(settings);
    assertThat(second.incarnation()).isEqualTo(first).isNotZero();
    Path crashedIdle = scratch.copyOf(data, "crashed-idle");
    put(second, 1, Durability.OS);
    Path crashedBusy = scratch.copyOf(data, "crashed-busy");
    second.close();
    Path crashedBeforeTheFlag = scratch.copyOf(data, "crashed-closing");
    copy(crashedBusy.resolve("identity"), crashedBeforeTheFlag.resolve("identity"));
    for (Path crashed : List.of(crashedIdle, crashedBusy, crashedBeforeTheFlag)) {
      DataDirectory after = open(crashed, settings);
      assertThat(after.incarnation()).as("%s", crashed).isNotEqualTo(first);
      assertThat(after.damageSetAside()).as("%s", crashed).isFalse();
    }
    DataDirectory clean = reopened(settings);
    assertThat(clean.incarnation()).isEqualTo(first);
    assertThat(clean.store(1).get(CART)).isEqualTo(holding(1));
  }

  @Test
  void readsOldIdentityWhenReplacementWasInterrupted() throws IOException {
    long first = reopened(SETTINGS).incarnation();
    opened.remove().close();
    Files.writeString(data.resolve("identity.new"), "format=1\nnode=b");
    assertThat(open(data, SETTINGS).incarnation()).isEqualTo(first);
  }

  @Test
  void changesIncarnationAtEveryStartOfMemoryEngine() {
    StorageSettings memory = SETTINGS.withEngine(EngineChoice.MEMORY);
    DataDirectory first = reopened(memory);
    put(first, 1, Durability.SYNC);
    DataDirectory second = reopened(memory);
    assertThat(second.incarnation()).isNotEqualTo(first.incarnation());
    assertThat(second.store(1).get(CART)).isEqualTo(LocalRecord.NONE);
    assertThat(second.damageSetAside()).isFalse();
    assertThat(second.repairs().pending()).containsExactly(1, 2);
    assertThat(second.repairs().reasons().get(2)).contains("memory");
  }

  @Test
  void changesIncarnationWhenWriteFails() {
    FailingEngine.Switch broken = new FailingEngine.Switch();
    DataDirectory first = openBreakable(broken);
    long before = first.incarnation();
    assertThat(put(first, 1, Durability.OS)).isEqualTo(Answer.STORED);
    broken.fail(new StorageFailedException("Input/output error"));
    assertThat(put(first, 2, Durability.OS)).isEqualTo("FAILED");
    long after = first.incarnation();
    assertThat(after).isNotEqualTo(before);
    assertThat(first.store(1).get(CART)).isEqualTo(holding(1));
    broken.repair();
    first.close();
    assertThat(open(data, SETTINGS).incarnation()).isNotIn(before, after);
  }

  @Test
  void marksDirectorySuspectWhenEngineReportsDamage() throws IOException {
    FailingEngine.Switch broken = new FailingEngine.Switch();
    DataDirectory first = openBreakable(broken);
    first.repairs().complete(1);
    broken.fail(new StoreDamagedException("Corruption: bad block"));
    assertThat(put(first, 1, Durability.OS)).isEqualTo("FAILED");
    assertThat(first.repairs().pending()).containsExactly(1);
    first.close();
    assertThat(DirectoryIdentity.readFrom(new DurableFile(data.resolve("identity"))).suspect())
        .isTrue();
  }

  private DataDirectory openBreakable(FailingEngine.Switch broken) {
    return TestDirectory.at(data, SETTINGS)
        .node(ANN)
        .randomness(random::nextLong)
        .engines(engine -> new FailingEngine(engine, broken))
        .open();
  }

  @Test
  void refusesDirectoryInUse() {
    reopened(SETTINGS);
    assertThatThrownBy(() -> open(data, SETTINGS))
        .isInstanceOf(DirectoryRefusedException.class)
        .hasMessageContaining(data.toString())
        .hasMessageContaining("in use by process " + ProcessHandle.current().pid());
    assertThat(opened.remove().startCount()).isEqualTo(1);
  }

  @Test
  void refusesDirectoryInUseByAnotherPath() throws IOException {
    reopened(SETTINGS);
    Path link = Files.createSymbolicLink(scratch.at("link"), data);
    assertThatThrownBy(() -> open(link, SETTINGS))
        .isInstanceOf(DirectoryRefusedException.class)
        .hasMessageContaining(link + " (" + data.toRealPath() + ") is in use by process ");
    opened.remove().close();
    open(link, SETTINGS).close();
  }

  @Test
  void refusesLinkToMissingDirectory() throws IOException {
    Path link = Files.createSymbolicLink(scratch.at("link"), data);
    assertThatThrownBy(() -> open(link, SETTINGS))
        .isInstanceOf(DirectoryRefusedException.class)
        .hasMessageContaining(link + " is a link to " + data + ", which does not exist");
    assertThat(data).doesNotExist();
  }

  @Test
  void refusesDirectoryOfAnotherNode() {
    open(data, SETTINGS).close();
    TestDirectory.at(scratch.at("ann"), SETTINGS)
        .node(ANN)
        .randomness(random::nextLong)
        .open()
        .close();
    assertThatThrownBy(() ->
            TestDirectory.at(scratch.at("ann"), SETTINGS)
                .node(new NodeId("bob"))
                .randomness(random::nextLong)
                .open())
        .isInstanceOf(DirectoryRefusedException.class)
        .hasMessageContaining("belongs to node 'ann'")
        .hasMessageContaining("Configure the id ann");
  }

  @Test
  void refusesDirectoryOfAnotherEngine() {
    for (EngineChoice made :
        List.of(EngineChoice.LEVELDB_JNI, EngineChoice.LEVELDB_JAVA, EngineChoice.ROCKSDB)) {
      Path directory = scratch.at(made.name());
      open(directory, SETTINGS.withEngine(made)).close();
      for (EngineChoice other : EngineChoice.values()) {
        if (other == made || other == EngineChoice.AUTO) continue;
        assertThatThrownBy(() -> open(directory, SETTINGS.withEngine(other)))
            .isInstanceOf(DirectoryRefusedException.class)
            .hasMessageContaining(directory.toString())
            .hasMessageContaining("was created by the engine " + made);
      }
      assertThat(open(directory, SETTINGS).engineKind().name()).isEqualTo(made.name());
    }
  }

  @Test
  void givesNewHintsTheEngineOfTheRecordsAndKeepsThatOfExistingOnes() {
    DataDirectory records = open(data, SETTINGS.withEngine(EngineChoice.LEVELDB_JNI));
    try (DataDirectory hints =
        new HintDirectory(data.resolve("hints"), records)
            .open(SETTINGS, new SplittableRandom()::nextLong)) {
      assertThat(hints.engineKind()).isEqualTo(EngineKind.LEVELDB_JNI);
    }
    Path existing = scratch.at("existing");
    TestDirectory.at(existing, SETTINGS)
        .node(records.nodeId())
        .randomness(new SplittableRandom()::nextLong)
        .open()
        .close();
    try (DataDirectory hints =
        new HintDirectory(existing, records).open(SETTINGS, new SplittableRandom()::nextLong)) {
      assertThat(hints.engineKind()).isEqualTo(EngineKind.ROCKSDB);
    }
  }

  @Test
  void refusesDirectoryWhoseEngineDoesNotLoad() {
    assertThatThrownBy(() ->
            EngineChoice.AUTO.resolve(data, Optional.empty(), kind -> kind != EngineKind.ROCKSDB))
        .hasMessageContainingAll("ROCKSDB", "set gramme.storage.engine to leveldb-jni");
    assertThatThrownBy(() ->
            EngineChoice.AUTO.resolve(data, Optional.of(EngineKind.LEVELDB_JNI), kind -> false))
        .isInstanceOf(DirectoryRefusedException.class)
        .hasMessageContainingAll("does not load", "move the directory");
  }

  @Test
  void refusesOtherDiskFormat() throws IOException {
    open(data, SETTINGS).close();
    Path identity = data.resolve("identity");
    Files.writeString(identity, Files.readString(identity).replace("format=5", "format=99"));
    assertThatThrownBy(() -> open(data, SETTINGS))
        .isInstanceOf(DirectoryRefusedException.class)
        .hasMessageContaining("format 99")
        .hasMessageContaining("supports only formats 1 to 6");
  }

  @Test
  void raisesFirstFormatAtStart() throws IOException {
    Path identity = Files.createDirectories(data).resolve("identity");
    Files.writeString(
        identity,
        """
        format=1
        node=ann
        directory=0000000000000009
        starts=2
        incarnation=0000000000000007
        clean=true
        suspect=false
        boot=monday
        checksum=7f8dcef8
        """);

    assertThat(reopened(SETTINGS).directoryId()).isEqualTo("0000000000000009");
    assertThat(Files.readString(identity)).startsWith("format=5\n");
  }

  @Test
  void refusesDamagedOrMissingIdentity() throws IOException {
    open(data, SETTINGS).close();
    Path identity = data.resolve("identity");
    Files.writeString(identity, Files.readString(identity).replace("starts=1", "starts=0"));
    assertThatThrownBy(() -> open(data, SETTINGS))
        .isInstanceOf(DirectoryRefusedException.class)
        .hasMessageContaining("checksum");
    Files.delete(identity);
    assertThatThrownBy(() -> open(data, SETTINGS))
        .isInstanceOf(DirectoryRefusedException.class)
        .hasMessageContaining("no file 'identity'");
  }

  @Test
  void rejectsReadsAndWritesWhenClosed() {
    DataDirectory directory = reopened(SETTINGS);
    directory.close();
    directory.close();
    Answer answer = new Answer();
    directory.store(1).put(CART, LocalRecord.NONE, holding(1), Durability.OS, answer);
    assertThat(answer.results()).containsExactly("CLOSED");
    assertThatThrownBy(() -> directory.store(1).get(CART))
        .isInstanceOf(StorageClosedException.class);
  }

  private static String put(DataDirectory directory, int number, Durability durability) {
    Answer answer = new Answer();
    Store store = directory.store(1);
    store.put(CART, store.get(CART), holding(number), durability, answer);
    return answer.await();
  }

  private DataDirectory reopened(StorageSettings settings) {
    opened.forEach(DataDirectory::close);
    return open(data, settings);
  }

  private DataDirectory open(Path directory, StorageSettings settings) {
    DataDirectory open = TestDirectory.at(directory, settings).randomness(random::nextLong).open();
    opened.add(open);
    return open;
  }

  private static void copy(Path from, Path to) {
    try {
      Files.write(to, Files.readAllBytes(from));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
