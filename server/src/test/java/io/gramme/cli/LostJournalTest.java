package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.session.ObjectRequest;
import io.gramme.storage.files.DurableFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member starts from a disk without a journal. Two rings have the same names and addresses. */
@Tag("copies")
class LostJournalTest {

  private static final String KEY = "/buckets/notes/keys/monday";

  @Test
  void joinsOnlyTheRingOfItsData(@TempDir Path folder) throws Exception {
    LocalRing ring = LocalRing.create(folder, 2, 8);
    try {
      ring.change(LocalRing.put(KEY + "?w=2", "of the first ring"));
      ring = ring.createAgain();
      Path data = folder.resolve("again/bob");
      ring.stop(1);
      Files.move(data, folder.resolve("own"));

      startWithoutJournal(ring, folder.resolve("bob"), data);
      LocalRing second = ring;
      LocalRing.until(() -> readiness(second).contains("its data belongs to another ring"));
      assertThat(ring.read(1, "/internal/self").path("ring_id").asText("")).isEmpty();

      ring.stop(1);
      Files.move(data, folder.resolve("foreign"));
      startWithoutJournal(ring, folder.resolve("own"), data);
      ring.awaitSettled();
      assertThat(ring.get(KEY + "?r=2").status()).isEqualTo(404);
    } finally {
      ring.stop();
    }
  }

  private static void startWithoutJournal(LocalRing ring, Path disk, Path data) throws Exception {
    Files.move(disk, data);
    for (String name : List.of("journal", "journal-copy", "snapshots"))
      new DurableFolder(data.resolve(name)).delete();
    ring.start(1);
  }

  private static String readiness(LocalRing ring) throws Exception {
    return LocalRing.CLIENT
        .exchange(ring.address(1), ObjectRequest.of("GET", "/health/ready"))
        .text();
  }
}
