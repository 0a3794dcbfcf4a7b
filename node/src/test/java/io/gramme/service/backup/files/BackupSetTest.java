package io.gramme.service.backup.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketKeeper;
import io.gramme.cluster.ringstate.EncodedRingDelta;
import io.gramme.cluster.ringstate.RingDelta;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.DotSequence;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.core.ring.Memberships;
import io.gramme.core.ring.RingVersion;
import io.gramme.storage.Answer;
import io.gramme.storage.Cart;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.Scratch;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.files.FileBytes;
import io.gramme.storage.files.FileThrottle;
import io.gramme.storage.journal.JournalCopy;
import io.gramme.storage.journal.JournalEvents;
import io.gramme.storage.records.HintStore;
import io.gramme.storage.records.RecordCursor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("cluster")
class BackupSetTest {

  private static final int PARTITION = 5;
  private static final Bucket CACHE = Bucket.of("cache");

  @TempDir private static Path journals;
  @TempDir private Path scratch;

  private final SecureRandom random = new SecureRandom();

  @BeforeAll
  static void writeJournals() {
    try (WrittenJournal journal = new WrittenJournal(journals.resolve("ours"))) {
      journal.event("ring", ring("ann", "bob", "cat"));
      journal.snapshot("buckets", oneReplica(Scope.ofType("logs")));
      journal.event("buckets", oneReplica(Scope.of(CACHE)));
    }
    try (WrittenJournal journal = new WrittenJournal(journals.resolve("other"))) {
      journal.snapshot("ring", ring("dan"));
    }
  }

  private static EncodedRingDelta ring(String... members) {
    RingVersion first = RingVersion.first(Memberships.of(members), 8, 3);
    return EncodedRingDelta.of(RingDelta.about(first.id()).with(first));
  }

  private static BucketKeeper.Adopted oneReplica(Scope scope) {
    return new BucketKeeper.Adopted(
        List.copyOf(BackupCoverageTest.with(BucketCatalog.EMPTY, scope, 1).encoded()));
  }

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "LEVELDB_JAVA", "ROCKSDB"})
  void visitsEachKeyOnceAndChangesNoFile(EngineChoice engine) throws IOException {
    Value value = Value.text("x".repeat(2_000));
    Path ann = backUp("ann", engine, node -> node.putRange(0, 200, value));
    Path bob = backUp("bob", engine, node -> node.putRange(150, 250, value));
    assertThat(BackupManifest.read(ann).files())
        .anyMatch(file -> file.path().matches("db/" + FolderInspection.TABLES));
    Map<Path, String> before = files(scratch.resolve("backups"));
    try (BackupSet set = open()) {
      assertThat(contents(set).keySet())
          .containsExactlyElementsOf(IntStream.range(0, 250).mapToObj(Cart::key).toList());
      assertThat(List.of(set.records(ann), set.records(bob))).containsExactly(200L, 100L);
    }
    assertThat(files(scratch.resolve("backups"))).isEqualTo(before);
    assertThat(scratch.resolve("work")).isEmptyDirectory();
  }

  @Test
  void mergesRecordsAndHintsAsReplicasDo() throws IOException {
    Key hinted = Key.of("shop", "hinted");
    Key deleted = Key.of("shop", "deleted");
    Key expired = Key.of("shop", "expired");
    Key other = Key.of("shop\0", "a");
    Value value = Value.text("milk");
    backUp(
        "ann",
        EngineChoice.AUTO,
        node -> {
          node.put(Cart.CART, record(1, value, Reconciliation.KEEP_SIBLINGS));
          node.put(deleted, record(1, value, Reconciliation.LAST_WRITE_WINS));
          node.put(other, record(1, value, Reconciliation.LAST_WRITE_WINS));
          node.put(
              expired, record(1, value.expiring(new Expiry.At(9)), Reconciliation.KEEP_SIBLINGS));
        });
    backUp(
        "bob",
        EngineChoice.AUTO,
        node -> {
          node.put(Cart.CART, record(2, value, Reconciliation.KEEP_SIBLINGS));
          node.hint("cat", Cart.CART, record(3, value, Reconciliation.KEEP_SIBLINGS));
          node.hint("cat", hinted, record(3, value, Reconciliation.KEEP_SIBLINGS));
          node.hint("ann", deleted, record(2, new Tombstone(), Reconciliation.LAST_WRITE_WINS));
        });
    try (BackupSet set = open()) {
      Map<Key, Siblings> contents = contents(set);
      assertThat(contents.keySet()).containsExactly(Cart.CART, deleted, expired, hinted, other);
      assertThat(contents.get(Cart.CART).size()).isEqualTo(3);
      KeyCounts counts = KeyCounts.of(set, 10, partitions -> {});
      assertThat(counts.byBucket()).isEqualTo(Map.of(hinted.bucket(), 2L, other.bucket(), 1L));
      assertThat(counts.deleted()).isEqualTo(2);
    }
  }

  /** Some values exceed a page, and each bucket begins or ends with the most extreme name. */
  @Test
  void sortsKeysOfAllPartitionsFromAnyPosition() throws IOException {
    List<Bucket> buckets = List.of(Bucket.of("a"), Bucket.of("a\0"), Bucket.of("b"), CACHE);
    byte[] last = new byte[Key.MAX_NAME_BYTES];
    Arrays.fill(last, (byte) 0xFF);
    Random seeded = new Random(1);
    SortedMap<Key, LocalRecord> all = new TreeMap<>(RecordCursor.ORDER);
    for (Bucket bucket : buckets)
      for (int i = 0; i < 60; i++) {
        Blob name = i == 0 ? Blob.wrap(new byte[1]) : i == 1 ? Blob.wrap(last) : Blob.utf8("k" + i);
        int bytes = seeded.nextInt(20) == 0 ? 600_000 : seeded.nextInt(100_000);
        all.put(
            new Key(bucket, name),
            record(1, Value.text("x".repeat(bytes)), Reconciliation.KEEP_SIBLINGS));
      }
    backUp(
        "ann",
        EngineChoice.AUTO,
        node ->
            all.forEach((key, record) -> {
              if (seeded.nextInt(4) == 0) node.hint("cat", key, record);
              else node.put(seeded.nextInt(8), key, record);
            }));
    try (BackupSet set = open()) {
      SortedKeys keys = new SortedKeys(set);
      assertThat(keys.buckets()).isEqualTo(buckets);
      for (int i = 0; i < 30; i++) {
        Bucket bucket = buckets.get(seeded.nextInt(buckets.size()));
        Optional<Blob> after =
            Optional.of(Blob.utf8("k" + seeded.nextInt(70))).filter(it -> seeded.nextBoolean());
        List<Key> visited = new ArrayList<>();
        keys.forEach(
            bucket,
            after,
            (key, siblings) -> {
              visited.add(key);
              assertThat(siblings.dataBytes()).isEqualTo(all.get(key).siblings().dataBytes());
            });
        assertThat(visited)
            .isEqualTo(
                all.keySet().stream()
                    .filter(key -> key.bucket().equals(bucket))
                    .filter(key -> key.name().compareTo(after.orElse(Blob.EMPTY)) > 0)
                    .toList());
      }
    }
  }

  @Test
  void readsRingAndPropertiesFromEventsAndSnapshots() throws IOException {
    backUp("ann", EngineChoice.AUTO, node -> {});
    backUp("bob", EngineChoice.AUTO, node -> {});
    Files.createDirectories(scratch.resolve("backups/lost+found"));
    Files.createDirectories(scratch.resolve("backups/cat/files"));
    try (BackupSet set = open()) {
      assertThat(set.catalog().replicasOf(CACHE)).isEqualTo(1);
      assertThat(set.coverage().membersWithoutBackup()).containsExactly(new NodeId("cat"));
      assertThat(set.coverage().gaps())
          .flatMap(BackupCoverage.Gap::buckets)
          .containsExactly("bucket cache", "type logs");
    }
  }

  @Test
  void leavesOutDamagedBackupOnlyOnRequest() throws IOException {
    backUp("ann", EngineChoice.AUTO, node -> {});
    Path bob = backUp("bob", EngineChoice.AUTO, node -> {});
    Scratch.flip(
        BackupRepository.of(bob).fileOf(BackupManifest.read(bob).files().get(0).sha256()), 1);
    assertThatThrownBy(this::open)
        .isInstanceOf(DirectoryRefusedException.class)
        .hasMessageContainingAll(bob.toString(), "does not match its checksum");
    assertThat(scratch.resolve("work")).isEmptyDirectory();
    List<Path> damaged = new ArrayList<>();
    try (BackupSet set =
        BackupSet.openIntact(
            selection(), scratch.resolve("work"), bytes -> {}, (file, why) -> damaged.add(file))) {
      assertThat(damaged).containsExactly(bob);
      assertThat(set.coverage().membersWithoutBackup()).contains(new NodeId("bob"));
    }
  }

  @Test
  void leavesOutFormerMemberUnlessItIsNamed() throws IOException {
    backUp("ann", EngineChoice.AUTO, node -> node.putRange(0, 1, Value.text("kept")));
    Path eve = backUp("eve", EngineChoice.AUTO, node -> node.putRange(0, 2, Value.text("old")));
    try (BackupSet set = open()) {
      assertThat(contents(set).keySet()).containsExactly(Cart.key(0));
      assertThat(set.leftOut().sentences())
          .singleElement()
          .asString()
          .contains("name " + eve.getParent());
    }
    for (Path named : List.of(eve, eve.getParent(), eve.getParent().resolve(".")))
      try (BackupSet set = open(named)) {
        assertThat(contents(set)).hasSize(2);
        assertThat(set.leftOut().sentences()).isEmpty();
        assertThatThrownBy(() -> set.leftOut().requireNoneNamed("Refused"))
            .hasMessageContainingAll("former member", "--force");
        assertThat(set.coverage().sentences()).anyMatch(each -> each.matches(".*eve.*can return."));
      }
  }

  @Test
  void refusesBackupsOfTwoRings() throws IOException {
    Path ann = backUp("ann", EngineChoice.AUTO, node -> {});
    Path dan = backUp("dan", EngineChoice.AUTO, node -> {});
    assertThatThrownBy(this::open).hasMessageContaining("belong to several rings");
    assertThatThrownBy(() -> open(ann, dan)).hasMessageContaining("belongs to another ring");
  }

  /** The ring of ann is an event, and that of dan a snapshot. */
  @ParameterizedTest
  @ValueSource(strings = {"ann", "dan"})
  void restoreOfWholeRingChangesOnlyTheIdentityInTheJournal(String node) throws IOException {
    Path manifest = backUp(node, EngineChoice.AUTO, any -> {});
    BackupJournal before = BackupJournal.read(scratch.resolve(node));
    Path root = scratch.resolve("restored");

    BucketCatalog catalog =
        new BackupRestore(manifest, root, BackupRestore.Extent.WHOLE_RING, false)
            .restore(random::nextLong, Instant.now(), bytes -> {});

    BackupJournal after = BackupJournal.read(root);
    assertThat(after.state().identity().excludes(before.state().identity())).isTrue();
    assertThat(after.state().ring()).isEqualTo(before.state().ring());
    assertThat(after.changes()).hasSameSizeAs(before.changes());
    assertThat(catalog.encoded()).hasSameSizeAs(before.changes());
    int ringEvents = new JournalEvents(root).fold("ring", 0, (count, event) -> count + 1);
    assertThat(ringEvents).isOne();
  }

  @Test
  void readsTheHistoryOfAnEarlierBackupFromItsJournal() throws IOException {
    asOfEarlierVersion(backUp("ann", EngineChoice.AUTO, node -> {}), 1);
    asOfEarlierVersion(backUp("dan", EngineChoice.AUTO, node -> {}), 2);
    assertThatThrownBy(this::selection).hasMessageContaining("belong to several rings");
  }

  @Test
  void leavesOutBackupThatCanReviveKeysUnlessItsFileIsNamed() throws IOException {
    Path old = backUp("ann", EngineChoice.AUTO, node -> node.putRange(0, 1, Value.text("gone")));
    asOfEarlierVersion(backUp("bob", EngineChoice.AUTO, node -> {}), 86_400_000);

    try (BackupSet set = open()) {
      assertThat(contents(set)).isEmpty();
      assertThat(set.leftOut().sentences()).singleElement().asString().contains(old.toString());
    }
    try (BackupSet set = open(old)) {
      assertThat(contents(set)).hasSize(1);
      assertThat(set.leftOut().warnings())
          .singleElement()
          .asString()
          .contains("deleted keys can return");
      assertThatThrownBy(() -> set.leftOut().requireNoneNamed("Refused"))
          .hasMessageContainingAll(old.toString(), "--force");
    }
  }

  /** Replaces a manifest by one without a history. */
  private static void asOfEarlierVersion(Path manifest, long takenMillis) throws IOException {
    BackupManifest backup = BackupManifest.read(manifest);
    Files.delete(manifest);
    BackupRepository.of(manifest)
        .publish(
            new BackupManifest(
                backup.origin(), backup.ringInfo(), takenMillis, Optional.empty(), backup.files()));
  }

  @Test
  void addsUpBucketsBeyondTheLimit() {
    KeyCounts counts = new KeyCounts(0);
    for (int round = 0; round < 2; round++)
      for (int i = 0; i < KeyCounts.MAX_BUCKETS + 3; i++)
        counts.add(Key.of("b" + i, "k" + round), Cart.holding(1).siblings());
    assertThat(counts.byBucket().values()).hasSize(KeyCounts.MAX_BUCKETS).containsOnly(2L);
    assertThat(counts.inOtherBuckets()).isEqualTo(6);
  }

  private record Node(DataDirectory records, DataDirectory hints) {

    void put(Key key, LocalRecord record) {
      put(PARTITION, key, record);
    }

    void put(int partition, Key key, LocalRecord record) {
      Answer answer = new Answer();
      records.store(partition).put(key, LocalRecord.NONE, record, Durability.OS, answer);
      assertThat(answer.await()).isEqualTo(Answer.STORED);
    }

    void putRange(int from, int to, Value value) {
      for (int i = from; i < to; i++)
        put(Cart.key(i), record(1, value, Reconciliation.KEEP_SIBLINGS));
    }

    void hint(String target, Key key, LocalRecord record) {
      Answer answer = new Answer();
      HintStore.Hint hint = new HintStore.Hint(record, 1);
      hints.hints().put(new NodeId(target), PARTITION, key, hint, Durability.OS, answer);
      assertThat(answer.await()).isEqualTo(Answer.STORED);
    }
  }

  /** A record with one version. Those of different writers are concurrent. */
  private static LocalRecord record(int writer, Payload payload, Reconciliation rule) {
    Version version =
        new Version(new Dot(writer, 1), HybridTime.ofMillis(writer), VersionVector.EMPTY, payload);
    return new LocalRecord(Siblings.of(version), DotSequence.NONE, new ReplicationPolicy(3, rule));
  }

  private Path backUp(String name, EngineChoice engine, Consumer<Node> writes) throws IOException {
    Path root = scratch.resolve(name);
    BackupRepository repository = new BackupRepository(scratch.resolve("backups").resolve(name));
    try (DataDirectory records = directory(root, name, engine);
        DataDirectory hints = directory(root.resolve("hints"), name, engine)) {
      records.repairs().pending().forEach(records.repairs()::complete);
      new JournalCopy(journals.resolve(name.equals("dan") ? "other" : "ours")).copyTo(root);
      writes.accept(new Node(records, hints));
      NodeBackup.Options options =
          new NodeBackup.Options(new BackupManifest.RingInfo(1, 8, 0), 1, () -> Long.MAX_VALUE);
      new NodeBackup(root, records, hints, repository).run(options, 1, far -> {}, () -> false);
    }
    return repository.manifests().get(0);
  }

  private DataDirectory directory(Path root, String node, EngineChoice engine) {
    return TestDirectory.at(root, EngineContract.SMALL.withEngine(engine))
        .node(new NodeId(node))
        .randomness(random::nextLong)
        .open();
  }

  private BackupSelection selection(Path... more) {
    return BackupSelection.of(
        Stream.concat(Stream.of(scratch.resolve("backups")), Stream.of(more)).toList());
  }

  private BackupSet open(Path... more) {
    return BackupSet.open(selection(more), scratch.resolve("work"), bytes -> {});
  }

  private static Map<Key, Siblings> contents(BackupSet set) {
    Map<Key, Siblings> contents = new LinkedHashMap<>();
    set.forEach(
        PARTITION,
        (key, siblings) -> {
          assertThat(contents.put(key, siblings)).as("an earlier visit of %s", key).isNull();
          return true;
        });
    return contents;
  }

  /** The time of a folder also shows a file that was created and deleted again. */
  private static Map<Path, String> files(Path folder) throws IOException {
    Map<Path, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path each : all.toList()) {
        String sum =
            Files.isDirectory(each)
                ? ""
                : new FileBytes(each).sum(FileThrottle.unbounded()).sha256();
        files.put(each, sum + Files.getLastModifiedTime(each));
      }
    }
    return files;
  }
}
