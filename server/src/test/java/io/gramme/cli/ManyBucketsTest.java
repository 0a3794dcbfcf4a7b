package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that visit all buckets send no query for a small one. */
@Tag("copies")
class ManyBucketsTest {

  private static final int BUCKETS = 40;

  private final List<String> paths = new CopyOnWriteArrayList<>();
  private final MirrorPair.Network recording =
      (node, request, client) -> {
        paths.add(request.path());
        return client.exchange(node, request);
      };

  /** The long names of the keys fill more than one page of small buckets. */
  @Test
  void exportVerifyAndMirrorHaveAllKeysWithFewQueries(@TempDir Path folder) throws Exception {
    LocalRing source = LocalRing.create(folder.resolve("source"), 1, 8);
    LocalRing target = LocalRing.create(folder.resolve("target"), 1, 8);
    try {
      source.createType("many", "'gramme_changes':true");
      for (int i = 0; i < 3 * BUCKETS; i++) put(source, i % BUCKETS, i + "k".repeat(3_000));
      for (int i = 0; i < 150; i++) put(source, 5, "large" + i);
      LocalRing.until(() -> source.get("/types/many/small-buckets?from=a").status() == 200);
      Path file = folder.resolve("all.jsonl");
      String[] export = {"export", "--type", "many", "-o", file.toString()};
      assertFewQueries(run(source, export), 0);
      assertThat(Files.readAllLines(file))
          .filteredOn(it -> it.contains("\"key\":"))
          .hasSize(3 * BUCKETS + 150);

      MirrorPair pair = MirrorPair.ofType(source, target, folder.resolve("state"), "many");
      assertFewQueries(pair.run(recording, "--once"), 0);
      assertFewQueries(pair.run(recording, "--verify"), 0);
      assertFewQueries(pair.run(recording, "--once", "--resync"), 0);
      pair.assertEqualExports();
      put(target, 7, "extra");
      CommandRun verify = run(target, "import", file.toString(), "--verify");
      assertThat(verify.out()).contains("270 equal", "1 only in this ring");
      assertFewQueries(verify, verify.exit());
    } finally {
      source.stop();
      target.stop();
    }
  }

  private static void put(LocalRing ring, int bucket, String key) throws Exception {
    ring.change(
        LocalRing.json("PUT", "/types/many/buckets/tenant" + bucket + "/keys/" + key, "{}"));
  }

  private CommandRun run(LocalRing ring, String... words) {
    return CommandRun.with(
        new MirrorPair.Client(recording, LocalRing.CLIENT), ring.address(), "", words);
  }

  private void assertFewQueries(CommandRun run, int exit) {
    assertThat(run.exit()).as("%s", run).isEqualTo(exit);
    assertThat(paths.stream().filter(it -> it.matches(".*/tenant\\d+/(index/|ranges|keys\\?).*")))
        .map(it -> it.split("/")[4])
        .satisfies(all -> assertThat(all.stream().distinct()).hasSizeLessThan(BUCKETS / 2));
    paths.clear();
  }
}
