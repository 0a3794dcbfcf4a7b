package io.gramme.cli.golden;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.documents.Documents;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A response of a real node. A folder below {@code golden} holds the responses of one ring at one
 * time. Its name ends in {@code -edited} if the responses were changed to show a rare state.
 *
 * <p>{@code admin-ring-changes.json} is the response to {@code GET /admin/ring/changes}, and {@code
 * post-admin-reload.json} that to a POST. A status other than 200 stands before {@code .json}.
 */
public record GoldenFile(Path path) {

  private static final Path ROOT = Path.of("src/test/resources/golden");
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The files with this name in all folders, at least one. */
  public static List<GoldenFile> all(String name) {
    List<GoldenFile> files =
        paths().stream().filter(it -> it.endsWith(name + ".json")).map(GoldenFile::new).toList();
    assertThat(files).as(name).isNotEmpty();
    return files;
  }

  static List<Path> paths() {
    try (Stream<Path> paths = Files.walk(ROOT)) {
      return paths.filter(Files::isRegularFile).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public JsonNode tree() {
    try {
      return JSON.readTree(path.toFile());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Reads the file into records and writes these again. The JSON must be the same, also in its
   * order.
   */
  public <T extends Record> void assertKeptBy(Class<T> type) {
    JsonNode golden = tree();
    JsonNode written =
        Documents.tree(
            golden.isArray() ? Documents.readList(golden, type) : Documents.read(golden, type));
    assertThat(written.toString()).as("%s", path).isEqualTo(golden.toString());
  }
}
