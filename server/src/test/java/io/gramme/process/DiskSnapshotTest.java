package io.gramme.process;

import static io.gramme.process.LocalNodes.self;
import static io.gramme.process.LocalNodes.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.liveness.Suspicions;
import io.gramme.core.model.ReapMark;
import io.gramme.storage.DirectoryIdentity;
import io.gramme.storage.DiskFormat;
import io.gramme.storage.ReapMarkFile;
import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node starts from a snapshot of its last run, which lacks a vote, a write or a delete. */
@Tag("long")
class DiskSnapshotTest {

  private static final String KEY = "/types/locks/buckets/b/keys/k";
  private static final String CARTS = "/buckets/carts/keys/";
  private static final List<String> SOME_CARTS =
      IntStream.range(0, 12).mapToObj(i -> CARTS + i).toList();

  /** Version 0.6.0 counts its reapings. */
  private static final ReapMark COUNTED_MARK = new ReapMark(9, 9);

  @TempDir private Path disks;
  @TempDir private Path snapshots;

  private final LocalNodes nodes = new LocalNodes();

  @AfterEach
  void stopAll() throws Exception {
    nodes.stopAll();
  }

  @Test
  void voidsOnlyPermitOfSnapshotAlsoAfterRestartOfPeer() throws Exception {
    WholeNode ann = nodes.start(disks, "ann");
    WholeNode bob = nodes.start(disks, "bob");
    nodes.createRing();
    waiting()
        .until(() ->
            ann.post("/types/locks", "{\"props\":{\"gramme_consistent\":true}}").statusCode()
                < 300);
    waiting().until(() -> ann.get(KEY).statusCode() == 404);
    takeSnapshotOf("bob");
    assertThat(ann.put(KEY, "held").statusCode()).isEqualTo(204);
    awaitLaterMarkAtAnn(bob);
    nodes.stopAll();
    String permitOfAnn = Files.readString(disks.resolve("ann/voter-permit"));

    nodes.start(disks, "ann");
    WholeNode restarting = nodes.start(snapshots, "bob");

    waiting().untilAsserted(() -> assertThat(snapshots.resolve("bob/voter-permit")).doesNotExist());
    nodes.stop(restarting);
    nodes.move("bob");
    WholeNode enrolling = nodes.start(snapshots, "bob");
    waiting().until(() -> enrolling.get(KEY).body().equals("held"));
    assertThat(disks.resolve("ann/voter-permit")).hasContent(permitOfAnn);
  }

  /** In such a ring, a node serves before any peer has checked its start. */
  @Test
  void recordsLossInRingWithOneReplicaAlsoAfterNewWrites() throws Exception {
    nodes.useReplicas(1);
    nodes.start(disks, "ann");
    WholeNode bob = nodes.start(disks, "bob");
    nodes.createRing();
    takeSnapshotOf("bob");
    writeKeys(bob);
    awaitLaterMarkAtAnn(bob);
    nodes.stopAll();

    writeKeys(nodes.start(snapshots, "bob"));
    assertThat(snapshots.resolve("bob/lost-data")).doesNotExist();
    nodes.start(disks, "ann");

    waiting().untilAsserted(() -> assertThat(snapshots.resolve("bob/lost-data")).exists());
    assertThat(disks.resolve("ann/lost-data")).doesNotExist();
  }

  @ParameterizedTest(name = "from before an upgrade: {0}")
  @ValueSource(booleans = {false, true})
  void keepsWritesOfRingThatHasRunFromSnapshotsWhenNewerDiskReturns(boolean isBeforeUpgrade)
      throws Exception {
    nodes.reapQuickly();
    WholeNode ann = nodes.start(disks, "ann");
    nodes.start(disks, "bob");
    nodes.createRing();
    waiting().until(() -> ann.put(CARTS + "deleted", "old").statusCode() == 204);
    takeSnapshotOf("ann");
    takeSnapshotOf("bob");
    assertThat(ann.delete(CARTS + "deleted").statusCode()).isEqualTo(204);
    waiting().until(() -> isReaped(ann.get(CARTS + "deleted?r=2")));
    nodes.stopAll();
    if (isBeforeUpgrade) {
      for (String id : List.of("ann", "bob")) undoFormatSwitch(snapshots.resolve(id));
      ReapMarkFile.create(disks.resolve("bob"), COUNTED_MARK);
    }
    WholeNode rolledBack = nodes.start(snapshots, "ann");
    nodes.start(snapshots, "bob");
    waiting().until(() -> identityIn(snapshots.resolve("ann")).format().isLatest());
    waiting().until(() -> rolledBack.put(CARTS + "late?pw=2", "new").statusCode() == 204);
    waiting().until(() -> Files.notExists(snapshots.resolve("ann/unjudged-since")));
    nodes.stopAll();

    WholeNode newer = nodes.start(disks, "bob");
    WholeNode outdated = nodes.start(snapshots, "ann");
    waiting().until(() -> Files.exists(snapshots.resolve("ann/outdated")));
    nodes.stop(outdated);
    nodes.move("ann");
    nodes.start(snapshots, "ann");
    // The ring knows a later start of bob, so this one restarts too.
    waiting().until(() -> Files.notExists(disks.resolve("bob/voter-permit")));
    nodes.stop(newer);
    nodes.move("bob");
    WholeNode bob = nodes.start(disks, "bob");

    waiting().until(() -> bob.get(CARTS + "deleted?pr=2&r=2").statusCode() == 404);
    waiting().until(() -> bob.get(CARTS + "late?pr=2&r=2").body().equals("new"));
  }

  /**
   * A snapshot that lacks one start takes the Artery port of that start, to which ann still sends.
   * Without cat, bob cannot set its data aside, so it keeps the values while ann reads.
   */
  @Test
  void takesNoDeletedValueFromSnapshotAtAddressOfLastStart() throws Exception {
    nodes.useReplicas(2);
    nodes.reapQuickly();
    nodes.keepArteryPortsOf("bob");
    WholeNode ann = nodes.start(disks, "ann");
    WholeNode first = nodes.start(disks, "bob");
    WholeNode cat = nodes.start(disks, "cat");
    nodes.createRing();
    for (String cart : SOME_CARTS)
      waiting().until(() -> ann.put(cart + "?pw=2", "old").statusCode() == 204);
    nodes.stop(first);
    takeSnapshotOf("bob");
    WholeNode last = nodes.start(disks, "bob");
    for (String cart : SOME_CARTS)
      waiting().until(() -> ann.delete(cart + "?pw=2").statusCode() == 204);
    for (String cart : SOME_CARTS) waiting().until(() -> isReaped(ann.get(cart + "?pr=2")));
    Optional<String> address = self(last).cluster().address();
    nodes.stop(cat);
    nodes.stop(last);

    WholeNode old = nodes.start(snapshots, "bob");

    waiting()
        .during(Suspicions.TIMEOUT)
        .failFast(() -> {
          for (String cart : SOME_CARTS)
            assertThat(ann.get(cart + "?r=2&timeout=100").body()).as(cart).isNotEqualTo("old");
        })
        .until(() -> Files.notExists(snapshots.resolve("bob/outdated")));
    assertThat(self(old).cluster().address()).isPresent().isEqualTo(address);
  }

  private static boolean isReaped(HttpResponse<String> read) {
    return read.statusCode() == 404 && read.headers().firstValue("X-Riak-Vclock").isEmpty();
  }

  private static void undoFormatSwitch(Path directory) throws IOException {
    DirectoryIdentity it = identityIn(directory);
    new DirectoryIdentity(
            it.node(),
            it.directory(),
            it.startCount(),
            it.incarnation(),
            it.clean(),
            it.suspect(),
            it.boot(),
            DiskFormat.SHARED)
        .writeTo(new DurableFile(directory.resolve("identity")));
  }

  private static DirectoryIdentity identityIn(Path directory) throws IOException {
    return DirectoryIdentity.readFrom(new DurableFile(directory.resolve("identity")));
  }

  /** Writes so many keys that each member is the primary of some. */
  private static void writeKeys(WholeNode node) {
    for (int i = 0; i < 20; i++) {
      String path = "/buckets/b/keys/k" + i + "?w=1";
      waiting().until(() -> node.put(path, "value").statusCode() == 204);
    }
  }

  private void takeSnapshotOf(String id) {
    waiting().until(() -> new RunningDisk(disks.resolve(id)).copyTo(snapshots.resolve(id)));
  }

  private void awaitLaterMarkAtAnn(WholeNode bob) throws Exception {
    String directory = self(bob).identity().directory();
    long copied = new RunningDisk(snapshots.resolve("bob")).syncMarkOf(directory);
    waiting().until(() -> new RunningDisk(disks.resolve("ann")).syncMarkOf(directory) > copied);
  }
}
