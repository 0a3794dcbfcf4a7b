package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.storage.files.DurableFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/**
 * A ring that receives the backups of another ring returns the same properties, values, siblings,
 * tombstones and contexts, also after interrupted restores. Both rings consist of whole nodes.
 */
class RestoreIntoProperties {

  private static final int WRITES = 150;
  private static final int INTERRUPTIONS = 3;

  /** About the number of moments of a whole restore. */
  private static final int MOMENTS = 160;

  @Tag("copies")
  @Example
  void restoresSameContentsWithOneSeed() throws Exception {
    restoresSameContents(1);
  }

  @Tag("long")
  @Property(tries = 10, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
  void restoresSameContents(@ForAll long seed) throws Exception {
    Random random = new Random(seed);
    Path folder = Files.createTempDirectory("restore");
    RandomContents contents = new RandomContents(random);
    int members = 2 + random.nextInt(3);
    LocalRing source = LocalRing.create(folder.resolve("source"), members, 8 << random.nextInt(2));
    SortedMap<String, String> expected;
    try {
      backUpWithHints(source, 1 + random.nextInt(members - 1), contents);
      expected = contents.read(source);
    } finally {
      source.stop();
    }
    LocalRing target =
        LocalRing.create(folder.resolve("target"), 1 + random.nextInt(2), 8 << random.nextInt(3));
    try {
      for (int i = 0; i < INTERRUPTIONS; i++) {
        RestoreRun interrupted = interrupt(source.backups(), target, random);
        if (interrupted.exit() == 0) assertSame(expected, contents.read(target));
        if (random.nextInt(2 * INTERRUPTIONS) == 0) target = target.createAgain();
      }
      RestoreRun run = RestoreRun.of(source.backups(), target.address());
      assertThat(run.exit()).as("%s", run).isZero();
      assertSame(expected, contents.read(target));
      assertThat(run.out())
          .containsPattern("Keys in the backups: " + RandomContents.keysIn(expected) + "\\b");
    } finally {
      target.stop();
    }
    new DurableFolder(folder).delete();
  }

  private static void assertSame(Map<String, String> expected, Map<String, String> restored) {
    expected.forEach((path, content) -> assertThat(restored.get(path)).as(path).isEqualTo(content));
  }

  /** One member stops after its backup, so the later backups of the run have hints for it. */
  private static void backUpWithHints(LocalRing ring, int down, RandomContents contents)
      throws Exception {
    contents.configure(ring);
    contents.write(ring, WRITES);
    ring.awaitSettled();
    Instant run = Instant.now();
    ring.backUp(run);
    ring.stop(down);
    contents.write(ring, WRITES);
    ring.backUp(run);
    ring.start(down);
    ring.awaitSettled();
  }

  /** Ends the command, or loses one request or response. */
  private static RestoreRun interrupt(Path backups, LocalRing target, Random random) {
    int chosen = random.nextInt(MOMENTS);
    boolean isKilled = random.nextBoolean();
    return RestoreRun.with(
        (moment, path) -> moment == chosen,
        () -> {
          if (isKilled) throw new RestoreRun.Killed();
          throw new NodeUnreachableException("The connection is lost");
        },
        backups,
        target.address());
  }
}
