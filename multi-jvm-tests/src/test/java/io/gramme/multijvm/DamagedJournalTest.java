package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node with a damaged journal receives the ring and all bucket properties before it is ready. */
@Tag("ring")
class DamagedJournalTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.THREE;

  private static final int BUCKETS = 5;

  @Test
  void restoresBucketPropertiesFromPeersBeforeReady() throws IOException {
    NodeProcess node = JVMS.node(3);
    Path requestLog = node.disk().root().resolve("journal");
    Object ring = node.client().object("/admin/ring").get("id");
    for (int i = 0; i < BUCKETS; i++) {
      NodeResponse changed =
          JVMS.node(1).client().putProperties("damaged-" + i, "{\"allow_mult\":true}");
      assertThat(changed.status()).as("%s", changed).isEqualTo(204);
    }

    node.stop();
    flipMiddle(largest(requestLog));
    check(node, ring);
    assertThat(node.jvm().output()).contains("The journal is damaged");

    node.kill();
    node.jvm().exitCode();
    new DataDirectory(requestLog).wipe();
    check(node, ring);

    node.kill();
    node.jvm().exitCode();
    node.disk().wipe();
    check(node, ring);
    node.awaitVerified();
  }

  private static void check(NodeProcess node, Object ring) {
    node.start();
    node.awaitServing();
    for (int i = 0; i < BUCKETS; i++)
      assertThat(node.client().properties("damaged-" + i).get("allow_mult")).isEqualTo(true);
    assertThat(node.client().object("/admin/ring").get("id")).isEqualTo(ring);
  }

  private static Path largest(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      List<Path> data =
          files.filter(file -> file.toString().matches(".*\\.(log|sst|ldb)")).toList();
      Path largest = data.get(0);
      for (Path each : data) if (Files.size(each) > Files.size(largest)) largest = each;
      return largest;
    }
  }

  private static void flipMiddle(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
  }
}
