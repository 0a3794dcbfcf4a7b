package io.gramme.cli.copy.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.terminal.Console;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EmptyExportTest {

  @TempDir private Path folder;

  @Test
  void leavesOnlyAnEmptyFileWhenATableHasNoRows() {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    Console console =
        new Console(
            nowhere,
            nowhere,
            OutputStream.nullOutputStream(),
            InputStream.nullInputStream(),
            Console.Screen.NONE,
            pause -> {});
    Path table = folder.resolve("rows.csv");
    var subject = new ExportFile.Subject(List.of("1"), "rows");

    try (ExportFile file = ExportFile.open(table, subject, console)) {
      file.finish(new byte[0]);
    }

    assertThat(table).isEmptyFile();
    assertThat(folder.toFile().list()).containsExactly("rows.csv");
  }
}
