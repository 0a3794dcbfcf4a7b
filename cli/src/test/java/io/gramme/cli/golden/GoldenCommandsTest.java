package io.gramme.cli.golden;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each text file beside the {@link GoldenFile}s has a command in its first line, and then what the
 * command prints for these responses. Times are in UTC, and {@code <age>} is any duration.
 */
class GoldenCommandsTest {

  private static final String PROMPT = "$ gramme ";
  private static final String AGE = "<age>";
  private static final String ANY_AGE = "\\d+ (h|min|s)( \\d+ (min|s))?\\b";
  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d");
  private static final DateTimeFormatter FORM = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

  private static Stream<Path> texts() {
    return GoldenFile.paths().stream().filter(path -> path.toString().endsWith(".txt"));
  }

  @ParameterizedTest
  @MethodSource("texts")
  void printsTheSameText(Path text) throws IOException {
    String[] parts = Files.readString(text).split("\n", 2);
    String expected = inLocalTime(parts[1]);
    String printed = new GoldenRing(text.getParent()).run(parts[0].substring(PROMPT.length()));
    if (expected.contains(AGE))
      assertThat(printed.replaceAll(ANY_AGE, AGE)).isEqualToNormalizingWhitespace(expected);
    else assertThat(printed).isEqualTo(expected);
  }

  private static String inLocalTime(String text) {
    return TIME.matcher(text)
        .replaceAll(time ->
            FORM.withZone(ZoneId.systemDefault())
                .format(LocalDateTime.parse(time.group(), FORM).toInstant(ZoneOffset.UTC)));
  }
}
