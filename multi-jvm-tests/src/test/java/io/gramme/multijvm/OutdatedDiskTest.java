package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes return with a copy of their disk from before some tombstones were reaped. */
@Tag("disks")
class OutdatedDiskTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.SHORT_TIMERS;

  private static final ObjectPath EXISTING = ObjectPath.plain("pages", "kept");

  @TempDir Path copies;
  private final NodeProcess third = JVMS.node(3);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void deletedKeysStayDeletedWhenOneNodeReturnsWithAnOldDisk(boolean hasStartedSince)
      throws IOException {
    List<ObjectPath> paths = fill(hasStartedSince ? "restarted" : "running");
    DataDirectory copy = copyOf(third);
    if (hasStartedSince) {
      third.kill();
      JVMS.startAll();
    }
    reap(paths);

    third.kill();
    third.disk().copy(copy);
    JVMS.startAll();
    third.awaitVerified();
    for (NodeProcess node : JVMS.all()) {
      for (ObjectPath path : paths)
        assertThat(node.client().get(path.with("r", 1)).status())
            .as("%s at %s", path, node)
            .isEqualTo(404);
    }
    assertThat(third.client().get(EXISTING.with("r", 1)).values()).containsExactly("kept");
    assertThat(third.disk().setAside()).as("all values exist").hasSize(copy.setAside().size() + 1);
  }

  @Test
  void keepsWritesButNoDeletedKeysWhenAnOldDiskHasServedAlone() throws IOException {
    List<ObjectPath> paths = fill("alone");
    DataDirectory copy = copyOf(third);
    reap(paths);
    JVMS.all().forEach(NodeProcess::kill);
    third.disk().copy(copy);
    List<ObjectPath> written = new ArrayList<>();
    for (String start : List.of("first", "second")) {
      third.start();
      third.awaitServing();
      ObjectPath path = ObjectPath.plain("pages", "alone-" + start);
      Waiting.that(path + " is written")
          .until(() -> third.client().put(path.with("w", 1).with("dw", 1), "new").isAcknowledged());
      written.add(path);
      if (start.equals("first")) third.kill();
    }

    JVMS.startAll();
    Waiting.that("the data is set aside")
        .until(() -> third.disk().setAside().size() > copy.setAside().size());
    JVMS.awaitSettled();
    third.awaitVerified();

    for (NodeProcess node : JVMS.all()) {
      for (ObjectPath path : paths)
        assertThat(node.client().get(path.with("r", 3)).status()).as("%s", path).isEqualTo(404);
      for (ObjectPath path : written)
        assertThat(node.client().get(path.with("r", 3)).values()).containsExactly("new");
    }
  }

  /** Without a new writer id, two values could have the same dot. */
  @Test
  void losesNoWriteWhenNodeReturnsWithDiskFromBeforeLastStart() throws IOException {
    List<ObjectPath> paths = fill("copied");
    third.stop();
    DataDirectory copy = new DataDirectory(copies.resolve(third.id()));
    copy.copy(third.disk());
    JVMS.startAll();
    for (ObjectPath path : paths) put(path, "newer");

    third.stop();
    third.disk().copy(copy);
    JVMS.startAll();
    for (ObjectPath path : paths)
      Waiting.that(path + " is written")
          .until(() -> third.client().put(path.with("w", 3), "newest").isAcknowledged());
    for (NodeProcess node : JVMS.all())
      for (ObjectPath path : paths)
        assertThat(node.client().get(path).values())
            .as("%s at %s", path, node)
            .containsExactly("newest");
  }

  @Test
  void allNodesKeepTheirDataWhenAllReturnWithOldDisks() throws IOException {
    List<ObjectPath> paths = fill("site");
    List<DataDirectory> copied = new ArrayList<>();
    for (NodeProcess node : JVMS.all()) copied.add(copyOf(node));
    reap(paths);

    JVMS.all().forEach(NodeProcess::kill);
    for (int i = 0; i < copied.size(); i++) JVMS.all().get(i).disk().copy(copied.get(i));
    JVMS.startAll();
    for (NodeProcess node : JVMS.all()) {
      for (ObjectPath path : paths)
        assertThat(node.client().get(path).values()).as("%s at %s", path, node).hasSize(1);
      assertThat(node.disk().setAside()).isEqualTo(copied.get(JVMS.all().indexOf(node)).setAside());
    }
  }

  private List<ObjectPath> fill(String name) {
    List<ObjectPath> paths =
        IntStream.range(0, 10).mapToObj(i -> ObjectPath.plain("deleted", name + "-" + i)).toList();
    for (ObjectPath path : paths) put(path, "old");
    put(EXISTING, "kept");
    return paths;
  }

  private void put(ObjectPath path, String value) {
    assertThat(third.client().put(path.with("w", 3), value).isAcknowledged()).isTrue();
  }

  /** Copies the disk of a running node, like a snapshot of a virtual machine. */
  private DataDirectory copyOf(NodeProcess node) {
    DataDirectory copy = new DataDirectory(copies.resolve(node.id()));
    node.pause();
    copy.copy(node.disk());
    node.resume();
    JVMS.awaitSettled();
    return copy;
  }

  private void reap(List<ObjectPath> paths) {
    for (ObjectPath path : paths)
      assertThat(third.client().delete(path, third.client().get(path).context()).status())
          .isEqualTo(204);
    Replicas replicas = new Replicas(JVMS.all());
    for (NodeProcess node : JVMS.all())
      for (ObjectPath path : paths)
        Waiting.that(node + " has reaped " + path.key())
            .until(() -> Boolean.FALSE.equals(replicas.of(node, path).get("held")));
  }
}
