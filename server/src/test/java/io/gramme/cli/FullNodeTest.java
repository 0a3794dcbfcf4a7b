package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.process.WholeNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The plan and the status use the real room and the settings of whole nodes. */
@Tag("ports")
class FullNodeTest {

  @TempDir private Path folder;

  @Test
  void refusesJoinOfFullNodeAndTakesForcedOneBack() throws Exception {
    LocalRing ring = LocalRing.create(folder, 1, 8, 3, "gramme.node.zone = east");
    WholeNode full =
        WholeNode.withoutRing(
            folder.resolve("full"),
            "gramme { node.id = full, http.port = %d, storage.min-free-bytes = %d }"
                .formatted(WholeNode.freePort(), folder.toFile().getTotalSpace() - 1));
    try {
      ring.change(LocalRing.put("/buckets/carts/keys/ann", "tea"));
      run(0, full.address(), "join", ring.address());
      assertThat(run(1, ring.address(), "commit")).contains("its disk is full");

      run(0, ring.address(), "commit", "--force");
      LocalRing.until(() -> status(ring).contains("leave full"));
      run(0, ring.address(), "leave", "full");
      // The partitions without a key settle first.
      LocalRing.until(() -> CommandRun.at(ring.address(), "", "commit").exit() == 0);
      LocalRing.until(() -> ring.read("/admin/members").size() == 1);
      assertThat(ring.get("/buckets/carts/keys/ann").isDone()).isTrue();

      run(0, ring.address(), "zone", "ann", "west");
      run(0, ring.address(), "commit");
      LocalRing.until(() -> status(ring).contains("zone ann east"));
    } finally {
      full.stop();
      ring.stop();
    }
  }

  private static String status(LocalRing ring) {
    return CommandRun.at(ring.address(), "", "status", "--cluster").out();
  }

  private static String run(int exit, String node, String... arguments) {
    CommandRun run = CommandRun.at(node, "", arguments);
    assertThat(run.exit()).as(run.toString()).isEqualTo(exit);
    return run.out() + run.err();
  }
}
