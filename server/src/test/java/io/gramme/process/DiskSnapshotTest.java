package io.gramme.process;

import static io.gramme.process.LocalNodes.self;
import static io.gramme.process.LocalNodes.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node starts from a snapshot of its last run, which lacks a vote. */
@Tag("long")
class DiskSnapshotTest {

  private static final String KEY = "/types/locks/buckets/b/keys/k";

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
        .until(
            () ->
                ann.post("/types/locks", "{\"props\":{\"gramme_consistent\":true}}").statusCode()
                    < 300);
    waiting().until(() -> ann.get(KEY).statusCode() == 404);
    waiting().until(() -> new RunningDisk(disks.resolve("bob")).copyTo(snapshots.resolve("bob")));
    String directoryOfBob = self(bob).identity().directory();
    long copied = new RunningDisk(snapshots.resolve("bob")).syncMarkOf(directoryOfBob);
    assertThat(ann.put(KEY, "held").statusCode()).isEqualTo(204);
    waiting()
        .until(() -> new RunningDisk(disks.resolve("ann")).syncMarkOf(directoryOfBob) > copied);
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
}
