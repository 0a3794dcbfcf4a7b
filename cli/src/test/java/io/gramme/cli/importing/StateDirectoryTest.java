package io.gramme.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.core.causality.ImportWriter;
import io.gramme.core.model.Bucket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateDirectoryTest {

  @TempDir Path folder;

  private static ImportWriter start(Path path) throws IOException {
    try (StateDirectory state = StateDirectory.open(path)) {
      return state.writer();
    }
  }

  @Test
  void takesAHigherRunAtEachStart() throws IOException {
    ImportWriter first = start(folder);
    ImportWriter second = start(folder);
    assertThat(second.writerId()).isEqualTo(first.writerId());
    assertThat(second.run()).isGreaterThan(first.run());
  }

  /** Two copies have equal runs once in a million times, and three practically never. */
  @Test
  void givesCopiesDifferentRuns() throws IOException {
    start(folder.resolve("original"));
    Set<Long> runs = new HashSet<>();
    for (String name : List.of("a", "b", "c")) {
      Path copy = Files.createDirectory(folder.resolve(name));
      Files.copy(folder.resolve("original/import.json"), copy.resolve("import.json"));
      runs.add(start(copy).run());
    }
    assertThat(runs).hasSizeGreaterThan(1);
  }

  @Test
  void rejectsASecondCommand() throws IOException {
    try (StateDirectory first = StateDirectory.open(folder)) {
      assertThatThrownBy(() -> start(first.path())).hasMessageContaining("Another import uses");
    }
  }

  @Test
  void rejectsAFolderWithOtherFiles() throws IOException {
    Files.writeString(folder.resolve("buckets"), "mine");
    assertThatThrownBy(() -> start(folder)).hasMessageContaining("neither empty nor");
  }

  @Test
  void rejectsADamagedState() throws IOException {
    for (String text : List.of("", "null", "{\"format\":1}", "{\"format\":1,\"wri")) {
      Files.writeString(folder.resolve("import.json"), text);
      assertThatThrownBy(() -> start(folder)).as(text).hasMessageContaining("is damaged");
    }
  }

  @Test
  void keepsClaimsBesideALineThatACrashHasCut() throws IOException {
    Path file = folder.resolve("buckets");
    Bucket bucket = Bucket.of("a b\n");
    Files.writeString(file, "\nring default cut fil");
    new BucketClaims(file).add("ring", bucket, "Riak at h:1", 17);
    BucketClaims claims = new BucketClaims(file);
    assertThat(claims.sourceOf("ring", bucket)).contains("Riak at h:1");
    assertThat(claims.sourceOf("other", bucket)).isEmpty();
    assertThat(claims.sourceOf("ring", Bucket.of("cut"))).isEmpty();
  }
}
