package io.gramme.cluster.ringstate;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.LATER;
import static io.gramme.cluster.ringstate.Nodes.descriptor;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.SilentListeners;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketKeeper;
import io.gramme.cluster.catalog.CatalogKeeper;
import io.gramme.config.Configuration;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.model.Bucket;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.commit.SpareRoom;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.journal.ControlJournal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node without peers whose journal is damaged. Uses the journal of the product. */
@Tag("cluster")
class JournalDamageTest {

  private static final int CHANGES = 12;
  private static final int POSITIONS = 5;

  @TempDir Path folder;

  @Test
  void losesOnlyDamagedEventsAndStoresNextOnes() throws IOException {
    Path whole = folder.resolve("whole");
    try (Host first = new Host(whole)) {
      first.createRing();
      for (int i = 0; i < CHANGES; i++) first.change("b" + i, i);
    }
    RingState founded;
    try (Host second = new Host(whole)) {
      founded = second.state();
      for (int i = CHANGES; i < 2 * CHANGES; i++) second.change("b" + i, i);
    }
    Files.delete(SpareRoom.in(whole.resolve("journal")).file());
    for (Path file : files(whole.resolve("journal"))) {
      for (int part = 0; part < POSITIONS; part++) {
        Path damaged = folder.resolve(file.getFileName() + "-" + part);
        copy(whole, damaged);
        Path victim = damaged.resolve("journal").resolve(file.getFileName());
        flip(victim, Files.size(file) * part / POSITIONS);
        boolean hasCopy = part % 2 == 0;
        if (!hasCopy) delete(damaged.resolve("journal-copy"));
        check(damaged, founded, hasCopy);
      }
    }
  }

  private static void check(Path damaged, RingState founded, boolean hasCopy) {
    RingState state;
    try (Host host = new Host(damaged)) {
      assertThat(host.isWhole).as("%s", damaged).isFalse();
      state = host.state();
      assertThat(state).as("%s", damaged).isIn(founded, hasCopy ? founded : RingState.BLANK);
      assertPartOfWhole(host.catalog(), hasCopy ? 2 * CHANGES : CHANGES - 1);
      host.change("later", 77);
    }
    try (Host next = new Host(damaged)) {
      assertThat(next.isWhole).as("%s", damaged).isTrue();
      assertThat(next.state()).isEqualTo(state);
      assertThat(note(next.catalog(), "later")).contains(77);
    }
  }

  private static void assertPartOfWhole(BucketCatalog catalog, int atLeast) {
    int found = 0;
    for (int i = 0; i < 2 * CHANGES; i++) {
      Optional<Object> note = note(catalog, "b" + i);
      if (note.isPresent()) assertThat(note).contains(i);
      if (note.isPresent()) found++;
    }
    assertThat(found).isGreaterThanOrEqualTo(atLeast);
  }

  @Test
  void readsOlderSnapshotWhenLatestIsDamaged() throws IOException {
    Path data = folder.resolve("data");
    try (Host first = new Host(data)) {
      for (int i = 0; i < 450; i++) first.change("b" + i % 50, i);
      Awaitility.await()
          .atMost(Duration.ofSeconds(20))
          .until(() -> files(data.resolve("snapshots")).size() >= 4);
    }
    List<Path> snapshots =
        files(data.resolve("snapshots")).stream()
            .filter(file -> !file.toString().endsWith(".sha256"))
            .toList();
    Path latest = snapshots.get(snapshots.size() - 1);
    flip(latest, Files.size(latest) / 2);
    try (Host next = new Host(data)) {
      assertThat(next.isWhole).isFalse();
      for (int i = 400; i < 450; i++) assertThat(note(next.catalog(), "b" + i % 50)).contains(i);
    }
    assertThat(latest).doesNotExist();
  }

  private static Optional<Object> note(BucketCatalog catalog, String bucket) {
    return Optional.ofNullable(catalog.of(Bucket.of(bucket)).orElseThrow().asMap().get("note"));
  }

  private static List<Path> files(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> !file.getFileName().toString().matches("LOCK|LOG.*"))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void flip(Path file, long position) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[(int) position] ^= 0x10;
    Files.write(file, bytes);
  }

  private static void delete(Path folder) throws IOException {
    for (Path file : files(folder)) Files.delete(file);
    Files.delete(folder);
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> all = Files.walk(from)) {
      for (Path each : all.toList()) {
        Path target = to.resolve(from.relativize(each).toString());
        if (Files.isDirectory(each)) Files.createDirectories(target);
        else Files.copy(each, target);
      }
    }
  }

  /** The persistent actors of a node in its data directory, from start to clean stop. */
  private static final class Host implements AutoCloseable {
    final boolean isWhole;
    private final DataDirectory directory;
    private final ControlJournal journal;
    private final ActorTestKit kit;
    private final TestProbe<CatalogKeeper.Outcome> client;
    private final ActorRef<CatalogKeeper.Command> buckets;
    private final ActorRef<RingProtocol.Command> ring;
    private volatile Optional<BucketCatalog> catalog = Optional.empty();
    private volatile Optional<RingState> state = Optional.empty();

    Host(Path data) {
      directory = TestDirectory.at(data, StorageSettings.DEFAULTS).node(ANN).open();
      journal = new ControlJournal(data, directory);
      isWhole = journal.isWhole();
      kit =
          ActorTestKit.create(
              "journal",
              ConfigFactory.parseString(
                      "pekko { loglevel = ERROR, actor.provider = local, persistence {"
                          + " journal.leveldb { dir = \""
                          + data.resolve("journal")
                          + "\" }, snapshot-store.local.dir = \""
                          + data.resolve("snapshots")
                          + "\" } }")
                  .withFallback(Configuration.load()));
      client = kit.createTestProbe();
      buckets =
          kit.spawn(
              BucketKeeper.create(
                  new BucketKeeper.Dependencies(
                      ANN,
                      new HybridClock(System::currentTimeMillis, 1_000),
                      () -> false,
                      true,
                      new SilentListeners.OfBucketKeeper() {
                        @Override
                        public void published(BucketCatalog now) {
                          catalog = Optional.of(now);
                        }
                      })));
      buckets.tell(new CatalogKeeper.RingKnown(Set.of()));
      ring =
          kit.spawn(
              RingKeeper.create(
                  new RingKeeper.Dependencies(
                      descriptor(ANN, 1),
                      (endpoint, asker, isPeer) ->
                          CompletableFuture.completedFuture(Optional.empty()),
                      () -> CompletableFuture.completedFuture(StorageReport.NONE),
                      () -> 1,
                      System::currentTimeMillis,
                      () -> false,
                      () -> false,
                      directory -> 0,
                      new SilentListeners.OfRingKeeper() {
                        @Override
                        public void stateChanged(RingState now) {
                          state = Optional.of(now);
                        }
                      })));
    }

    void createRing() {
      TestProbe<RingProtocol.Outcome> client = kit.createTestProbe();
      ring.tell(new RingProtocol.CreateRing(List.of(descriptor(ANN, 1)), 8, 1, client.getRef()));
      client.expectMessageClass(RingProtocol.RingAdopted.class);
    }

    void change(String bucket, int note) {
      Scope scope = Scope.of(Bucket.of(bucket));
      buckets.tell(new BucketKeeper.Change(scope, Map.of("note", note), LATER, client.getRef()));
      client.expectMessage(new CatalogKeeper.Done());
    }

    BucketCatalog catalog() {
      Awaitility.await().until(() -> catalog.isPresent());
      return catalog.get();
    }

    RingState state() {
      Awaitility.await().until(() -> state.isPresent());
      return state.get();
    }

    @Override
    public void close() {
      kit.shutdownTestKit();
      journal.onClosed();
      directory.close();
    }
  }
}
