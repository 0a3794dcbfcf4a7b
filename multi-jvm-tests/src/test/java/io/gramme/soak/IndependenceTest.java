package io.gramme.soak;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A class file contains the name of each class that it uses. */
class IndependenceTest {

  private static final Path CLASSES = Path.of("target/test-classes/io/gramme/soak/");
  private static final Pattern CLASS_OF_GRAMME = Pattern.compile("io/gramme/[\\w/]+");

  @Test
  void soakUsesNoOtherCodeOfGramme() throws IOException {
    assertThat(usedIn(CLASSES))
        .isNotEmpty()
        .allSatisfy(name -> assertThat(name).startsWith("io/gramme/soak/"));
  }

  @Test
  void checkerUsesOnlyTheHistory() throws IOException {
    assertThat(usedIn(CLASSES.resolve("check")))
        .isNotEmpty()
        .allSatisfy(name -> assertThat(name).matches("io/gramme/soak/(check|history)/.*"));
  }

  private static Set<String> usedIn(Path folder) throws IOException {
    Set<String> names = new TreeSet<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList())
        CLASS_OF_GRAMME
            .matcher(Files.readString(file, ISO_8859_1))
            .results()
            .forEach(found -> names.add(found.group()));
    }
    return names;
  }
}
