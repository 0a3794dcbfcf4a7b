package io.gramme.cli.copy.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.cli.copy.importing.BucketClaims.Claim;
import io.gramme.cli.copy.records.StoredRing;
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

  private static final String ROOT = "a".repeat(32);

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
    StoredRing ring = StoredRing.of(ROOT, "");
    Files.writeString(file, "\n" + ROOT + " default cut fil\n" + ROOT + " default cut files . [12");
    Claim claim = new Claim(ring, bucket, "Riak at h:1", 17);
    new BucketClaims(file).add(claim);
    BucketClaims claims = new BucketClaims(file);
    assertThat(claims.confirm(ring, bucket)).contains(claim);
    assertThat(claims.confirm(StoredRing.of("b".repeat(32), ""), bucket)).isEmpty();
    assertThat(claims.confirm(ring, Bucket.of("cut"))).isEmpty();
  }

  @Test
  void bindsAReleasedClaimToTheFoundersOfTheFirstRingWithItsRoot() throws IOException {
    Path file = Files.writeString(folder.resolve("buckets"), "\n" + ROOT + " default b files . 17");
    String shared = "2".repeat(16);
    StoredRing first = StoredRing.of(ROOT, "1".repeat(16) + "," + shared);
    assertThat(new BucketClaims(file).confirm(first, Bucket.of("b"))).isPresent();

    BucketClaims claims = new BucketClaims(file);
    assertThat(claims.bucketsOf(StoredRing.of(ROOT, "3".repeat(16)), "files")).isEmpty();
    assertThat(claims.confirm(StoredRing.of(ROOT, shared), Bucket.of("b")).map(Claim::millis))
        .contains(17L);
  }
}
