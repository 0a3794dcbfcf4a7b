package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One member starts from its backup while the other is down. */
@Tag("copies")
class RestoredNodeTest {

  private static final String KEY = "/buckets/notes/keys/monday?r=1";

  /** Longer than the wait of any other node for its peers. */
  private static final Duration ALONE = Duration.ofSeconds(4);

  @Test
  void servesNothingUntilAMemberHasJudgedItsBackup(@TempDir Path folder) throws Exception {
    LocalRing ring = LocalRing.create(folder, 2, 8);
    try {
      ring.change(LocalRing.put("/buckets/notes/keys/monday?w=2", "old"));
      ring.backUp(Instant.now());
      ring.stop();
      Path data = folder.resolve("ann");
      Files.move(data, folder.resolve("lost"));
      String from = ring.backups().resolve("ann").toString();
      CommandRun run =
          CommandRun.at("unused:1", "", "restore", "--from", from, "--data", data.toString());
      assertThat(run.exit()).as("%s", run).isZero();

      ring.start(0);
      await()
          .during(ALONE)
          .atMost(ALONE.multipliedBy(15))
          .until(() -> ring.read("/internal/self").path("membership").asText().equals("refused"));
      assertThat(ring.get(KEY).status()).isEqualTo(503);

      ring.start(1);
      ring.awaitSettled();
      assertThat(ring.get(KEY).text()).isEqualTo("old");
      assertThat(data.resolve("unjudged-backup")).doesNotExist();
    } finally {
      ring.stop();
    }
  }
}
