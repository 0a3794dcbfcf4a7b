package io.gramme.cli.copy.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.copy.files.ExportFile.Subject;
import io.gramme.cli.copy.files.ExportTarget.Position;
import io.gramme.cli.terminal.Console;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExportFileTest {

  private static final Subject SUBJECT = new Subject(List.of("v1"), "all");
  private static final Position POSITION =
      new Position(new Key(Bucket.of("a b"), Blob.wrap(new byte[] {-1, '+'})), 7, 2);

  @TempDir private Path folder;
  private Path path;
  private Path partial;

  @BeforeEach
  void interruptAnExport() throws IOException {
    path = Files.writeString(folder.resolve("all.gz"), "earlier");
    partial = folder.resolve("all.gz.partial");
    try (ExportFile file = open(SUBJECT)) {
      file.write("one\n".getBytes(UTF_8), POSITION);
    }
    Files.writeString(partial, "half a part ".repeat(20), StandardOpenOption.APPEND);
  }

  private ExportFile open(Subject subject) {
    return ExportFile.open(path, subject, Console.silent());
  }

  @Test
  void keepsEarlierFileUntilTheEnd() {
    assertThat(path).hasContent("earlier");
  }

  @Test
  void continuesBehindTheLastPartAlsoAfterRingChange() throws IOException {
    try (ExportFile file = open(new Subject(List.of("v2", "v1"), "all"))) {
      assertThat(file.start()).contains(POSITION);
      file.finish("two\n".getBytes(UTF_8));
    }
    try (InputStream in = new GZIPInputStream(Files.newInputStream(path))) {
      assertThat(new String(in.readAllBytes(), UTF_8)).isEqualTo("one\ntwo\n");
    }
    assertThat(path).content(ISO_8859_1).doesNotContain("half");
    assertThat(folder.toFile().list()).containsExactly("all.gz");
  }

  @Test
  void beginsAgainForAnotherRing() {
    assertBeginsAgain(new Subject(List.of("other"), "all"));
  }

  @Test
  void beginsAgainForOtherBuckets() {
    assertBeginsAgain(new Subject(List.of("v1"), "carts"));
  }

  @Test
  void beginsAgainWithoutThePartialFile() throws IOException {
    Files.delete(partial);
    assertBeginsAgain(SUBJECT);
  }

  private void assertBeginsAgain(Subject subject) {
    try (ExportFile file = open(subject)) {
      assertThat(file.start()).isEmpty();
      assertThat(partial).isEmptyFile();
    }
    assertThat(folder.toFile().list()).containsExactly("all.gz");
  }
}
