package io.gramme.cli.copy.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.cli.CommandRunner;
import io.gramme.cli.copy.lines.ExportLines;
import io.gramme.cli.terminal.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExportPathTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"a.csv", "a.TSV", "a.xlsx", "a.csv.gz"})
  void rejectsNameOfTable(String name) {
    assertThatThrownBy(new ExportPath(folder.resolve(name), FormatChoice.Kind.LINES)::check)
        .hasMessageContaining("writes JSON Lines");
  }

  @ParameterizedTest
  @ValueSource(strings = {"id,city\n", "{\"id\":1}\n", "PK\3\4", "\n"})
  void rejectsFileThatIsNoExport(String content) throws IOException {
    Path path = Files.writeString(folder.resolve("a.jsonl"), content);
    CommandRunner runner = new CommandRunner();
    assertThat(runner.run("export", "people", "-o", path.toString())).isEqualTo(2);
    assertThat(runner.err()).contains("is no export");
    assertThat(Files.readString(path)).isEqualTo(content);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.csv.jsonl", "a.gz"})
  void acceptsMissingFileEmptyFileAndExport(String name) throws IOException {
    ExportPath target = new ExportPath(folder.resolve(name), FormatChoice.Kind.LINES);
    assertThatCode(target::check).doesNotThrowAnyException();
    Files.createFile(target.path());
    assertThatCode(target::check).doesNotThrowAnyException();
    ExportFile.Subject subject = new ExportFile.Subject(List.of("v1"), "all");
    try (ExportFile file = ExportFile.open(target.path(), subject, Console.silent())) {
      file.finish((ExportLines.first() + "\n" + ExportLines.last(0) + "\n").getBytes(UTF_8));
    }
    assertThatCode(target::check).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(strings = {"csv", "objects"})
  void replacesNoFileWithTable(String format) throws IOException {
    Path path = Files.writeString(folder.resolve("people"), ExportLines.first());
    CommandRunner runner = new CommandRunner();

    assertThat(runner.run("export", "people", "--format", format, "-o", path.toString()))
        .isEqualTo(2);
    assertThat(runner.err()).contains("replaces no file");
  }
}
