package io.gramme.cli;

import static io.gramme.cli.LocalRing.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups, exports and imports of a type with a change feed, with real nodes. */
@Tag("copies")
class FeedCopiesTest {

  private static final String FOLLOWED = "/types/orders/buckets/followed";
  private static final String EXCLUDED = "/types/orders/buckets/excluded";

  private static LocalRing source;

  @TempDir Path folder;

  @BeforeAll
  static void start(@TempDir Path ring) throws Exception {
    source = LocalRing.create(ring, 1, 8);
    source.createType("orders", "'gramme_changes':true");
    source.configure(EXCLUDED, "'gramme_changes':false");
    source.change(put(FOLLOWED + "/keys/k", "1"));
    source.change(put(EXCLUDED + "/keys/k", "2"));
    source.backUp(Instant.now());
  }

  @AfterAll
  static void stop() throws Exception {
    source.stop();
  }

  @Test
  void restoreAndImportGiveTheSameBucketsAFeed() throws Exception {
    Path file = folder.resolve("export.jsonl");
    assertThat(run(source, "export", "-o", file).exit()).isZero();
    assertThat(file).content().doesNotContain("gramme_feed");
    LocalRing ring = LocalRing.create(folder.resolve("target"), 1, 8);
    try {
      RestoreRun restore = RestoreRun.of(source.backups(), ring.address());
      assertThat(restore.err()).startsWith("Warning: cursors of change feeds");
      assertCopied(restore, ring);
      ring = ring.createAgain();
      assertCopied(run(ring, "import", "--state", folder.resolve("state"), file), ring);
    } finally {
      ring.stop();
    }
  }

  @Test
  void restoreOfDirectoryWarnsOnlyOfFeeds() {
    Path data = folder.resolve("data");

    RestoreRun run =
        run(source, "restore", "--whole-cluster", "--from", source.backups(), "--data", data);

    assertThat(run.err()).contains("change feeds receive 410").doesNotContain("consistent");
    assertThat(data.resolve("identity")).content().startsWith("format=6\n");
  }

  private static void assertCopied(RestoreRun run, LocalRing ring) throws Exception {
    assertThat(run.exit()).as("%s", run).isZero();
    assertThat(hasFeed(ring, FOLLOWED)).isTrue();
    assertThat(hasFeed(ring, EXCLUDED)).isFalse();
    assertThat(ring.get(FOLLOWED + "/keys/k").text()).isEqualTo("1");
  }

  private static boolean hasFeed(LocalRing ring, String bucket) throws Exception {
    return ring.read(bucket + "/props").at("/props/gramme_changes").asBoolean();
  }

  private static RestoreRun run(LocalRing ring, Object... words) {
    return RestoreRun.run(
        new Gramme(LocalRing.CLIENT, ring.address()),
        Stream.of(words).map(Object::toString).toList());
  }
}
