package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.Gramme;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A backup during writes can be restored to the node, to the whole ring, and to another ring. The
 * ring has both engines.
 */
@Tag("copies")
class BackupTest {

  private static final Path FOLDER = Path.of("target", "nodes", "backups").toAbsolutePath();
  private static final int SOME = 150;

  @RegisterExtension
  static final Jvms JVMS =
      Jvms.growing("backup", 4, "gramme.backup.dir = \"" + FOLDER + "\"").withLevelDbOn(1);

  @BeforeAll
  static void deleteOldBackups() {
    new DataDirectory(FOLDER).wipe();
  }

  @Test
  void restoresAllAcknowledgedWritesAfterLossOfAllDisks() {
    Object ring = JVMS.node(1).client().object("/admin/ring").get("id");
    NodeResponse changed = JVMS.node(2).client().putProperties("kept", "{\"allow_mult\":true}");
    assertThat(changed.status()).as("%s", changed).isEqualTo(204);
    NodeResponse added = JVMS.node(3).client().post("/admin/users", "{\"name\":\"kept\"}");
    assertThat(added.status()).as("%s", added).isEqualTo(200);
    AcknowledgedWrites before;
    try (Writer writer = Writer.begin("lost", 2, JVMS.clients())) {
      writer.awaitMore(SOME);
      before = writer.history().copy();
      for (NodeProcess node : JVMS.all()) {
        backUp(node);
        writer.awaitMore(SOME / 3);
      }
      JVMS.all().forEach(NodeProcess::end);
    }
    JVMS.all().forEach(node -> node.jvm().exitCode());
    for (NodeProcess node : JVMS.all()) {
      node.disk().wipe();
      restore(node, "--whole-cluster");
      node.configure("gramme.storage.engine = auto");
    }
    JVMS.startAll();

    assertThat(JVMS.all())
        .extracting(node -> node.client().object("/stats").get("storage_backend"))
        .containsExactly("LEVELDB_JNI", "ROCKSDB", "ROCKSDB");
    for (NodeProcess node : JVMS.all()) {
      assertThat(before.missingFor(node.client(), 2)).as("read at %s", node).isEmpty();
      assertThat(node.client().object("/admin/ring").get("id")).isEqualTo(ring);
      assertThat(node.client().properties("kept").get("allow_mult")).isEqualTo(true);
      assertThat(node.client().object("/admin/users").toString()).contains("name=kept");
    }
    JVMS.all().forEach(NodeProcess::awaitVerified);
    new Replicas(JVMS.all()).awaitEqual(before.paths());
  }

  @Test
  void restoredNodeRejoinsAndReusesNoDot() {
    NodeProcess restored = JVMS.node(2);
    List<ObjectPath> paths = new ArrayList<>();
    for (int i = 0; i < 20; i++) paths.add(ObjectPath.siblings("carts", "cart-" + i));
    for (ObjectPath path : paths) put(restored, path, "before");
    backUp(restored);
    for (ObjectPath path : paths) put(restored, path, "forgotten");

    restored.kill();
    restored.disk().wipe();
    restore(restored, "--force");
    // The node serves without a peer, so it cannot learn of lost writes before it writes.
    List<NodeProcess> others = List.of(JVMS.node(1), JVMS.node(3));
    others.forEach(NodeProcess::kill);
    restored.start();
    restored.awaitServing();
    for (ObjectPath path : paths) put(restored, path.with("w", 1), "after");
    JVMS.startAll();

    for (ObjectPath path : paths) {
      for (NodeProcess node : JVMS.all())
        assertThat(StoreClient.retrying(() -> node.client().get(path.with("r", 3))).values())
            .as("%s read at %s", path.key(), node)
            .containsExactlyInAnyOrder("before", "forgotten", "after");
    }
    restored.awaitVerified();
  }

  @Test
  void restoresBackupIntoAnotherRing() {
    NodeProcess source = JVMS.node(1);
    Map<ObjectPath, String> contexts = new HashMap<>();
    for (int i = 0; i < 20; i++) {
      ObjectPath path = ObjectPath.siblings("moved", "cart-" + i);
      put(source, path.with("w", 3), "apples");
      put(source, path.with("w", 3), "pears");
      contexts.put(path, context(source, path));
    }
    ObjectPath deleted = ObjectPath.siblings("moved", "deleted");
    put(source, deleted.with("w", 3), "gone");
    source.client().delete(deleted.with("w", 3), context(source, deleted));
    backUp(source);
    NodeProcess other = JVMS.node(4);
    other.start();
    createRingOfOne(other);

    for (int again = 0; again < 2; again++)
      assertThat(Gramme.run("restore", "--from", folderOf(source), "--into", address(other)))
          .isZero();

    for (ObjectPath path : contexts.keySet()) {
      assertThat(other.client().get(path).values()).containsExactlyInAnyOrder("apples", "pears");
      NodeResponse overwritten = other.client().put(path, "both", contexts.get(path));
      assertThat(overwritten.isAcknowledged()).isTrue();
      assertThat(other.client().get(path).values())
          .as("the context of the old ring covers the restored value")
          .containsExactly("both");
    }
    assertThat(other.client().get(deleted).status()).isEqualTo(404);
    other.kill();
  }

  private static void backUp(NodeProcess node) {
    NodeResponse begun = node.client().post("/admin/backups", "{}");
    assertThat(begun.status()).as("%s", begun).isEqualTo(200);
    Waiting.that(node + " has finished its backup")
        .until(() -> !"running".equals(node.client().object("/admin/backups").get("state")));
    assertThat(node.client().object("/admin/backups")).containsEntry("state", "done");
  }

  private static void restore(NodeProcess node, String... more) {
    List<String> words =
        new ArrayList<>(
            List.of("restore", "--from", folderOf(node), "--data", node.disk().root().toString()));
    words.addAll(List.of(more));
    assertThat(Gramme.run(words.toArray(String[]::new))).isZero();
  }

  private static String folderOf(NodeProcess node) {
    return FOLDER.resolve(node.id()).toString();
  }

  private static String address(NodeProcess node) {
    return node.client().address();
  }

  private static void createRingOfOne(NodeProcess node) {
    Waiting.that(node + " has its own ring")
        .until(() ->
            node.isRunning()
                && node.client()
                        .post("/admin/ring/create", "{\"members\":[\"" + address(node) + "\"]}")
                        .status()
                    == 200);
    node.awaitServing();
  }

  private static String context(NodeProcess node, ObjectPath path) {
    return node.client().get(path).context();
  }

  private static void put(NodeProcess node, ObjectPath path, String value) {
    NodeResponse response = StoreClient.retrying(() -> node.client().put(path, value));
    assertThat(response.isAcknowledged()).as("%s at %s", response, node).isTrue();
  }
}
