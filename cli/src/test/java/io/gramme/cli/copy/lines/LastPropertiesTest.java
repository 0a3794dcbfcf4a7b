package io.gramme.cli.copy.lines;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.copy.input.InputFile;
import java.io.ByteArrayInputStream;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LastPropertiesTest {

  private static final String KEYS =
      "{\"bucket\":\"b\",\"key\":\"k\",\"siblings\":[{\"value\":1}]}\n".repeat(5_000);

  /** Each character is a part of its own, so that parts divide the name at every place. */
  @ParameterizedTest
  @ValueSource(strings = {"props", "\\u0070rops", "pr\\u006Fps"})
  void findsATypeBetweenKeysAndParsesNoFurther(String name) {
    String text = KEYS + "{\"type\":\"late\",\"" + name + "\":{\"n_val\":1}}\n" + KEYS;
    LastProperties last = new LastProperties();
    text.chars().mapToObj(Character::toString).forEach(last::add);

    var bytes = new ByteArrayInputStream(text.getBytes(UTF_8));
    try (InputFile file = InputFile.open(InputFile.STANDARD_INPUT, bytes, Optional.empty())) {
      assertThat(ExportReader.typesIn(file, last))
          .map(it -> it.scope().type())
          .containsExactly("late");
      assertThat(file.position()).isLessThan(file.size());
    }
  }
}
