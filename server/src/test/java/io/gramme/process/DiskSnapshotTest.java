package io.gramme.process;

import static io.gramme.process.LocalNodes.self;
import static io.gramme.process.LocalNodes.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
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
    waiting().ignoreExceptions().untilAsserted(this::copyDiskOfBob);
    String directoryOfBob = self(bob).identity().directory();
    long copied = storedMark(snapshots.resolve("bob"), directoryOfBob);
    assertThat(ann.put(KEY, "held").statusCode()).isEqualTo(204);
    waiting().until(() -> storedMark(disks.resolve("ann"), directoryOfBob) > copied);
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

  /** Reads the file, because the mark in the responses of a node lags behind it. */
  private static long storedMark(Path data, String directoryId) throws IOException {
    Path file = data.resolve("sync-marks");
    if (!Files.exists(file)) return 0;
    return Files.readAllLines(file).stream()
        .filter(line -> line.startsWith(directoryId + "="))
        .mapToLong(line -> Long.parseUnsignedLong(line.split("=")[1], 16))
        .findAny()
        .orElse(0);
  }

  /** Fails if the node renames a file meanwhile. */
  private void copyDiskOfBob() throws IOException {
    new DurableFolder(snapshots.resolve("bob")).delete();
    try (Stream<Path> all = Files.walk(disks.resolve("bob"))) {
      for (Path each : all.toList()) Files.copy(each, snapshots.resolve(disks.relativize(each)));
    }
  }
}
