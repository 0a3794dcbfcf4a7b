package io.gramme.http.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Attributes;
import io.gramme.core.model.Blob;
import io.gramme.http.exchange.Header;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** A batch reads the examples that all readers of a sibling share. */
class SiblingVectorsTest {

  @ParameterizedTest
  @CsvFileSource(
      files = "../docs/develop/vectors/siblings.tsv",
      delimiter = '\t',
      quoteCharacter = '\'')
  void readsSibling(String sibling, String hex, String type, String terms, String metadata) {
    Blob body = Blob.utf8("{\"write\":[{\"key\":\"k\"," + sibling.substring(1) + "]}");

    BatchWrite write = new BatchBody(body, false, 1 << 20, any -> Optional.empty()).write(0);

    assertThat(write.value()).contains(Blob.wrap(HexFormat.of().parseHex(hex)));
    assertThat(write.headers()).contains(new Header("Content-Type", type));
    assertThat(entries(write, Attributes.INDEX)).isEqualTo(terms);
    assertThat(entries(write, Attributes.META)).isEqualTo(metadata);
  }

  private static String entries(BatchWrite write, String prefix) {
    return write.headers().stream()
        .filter(it -> it.name().startsWith(prefix))
        .flatMap(it -> Stream.of(it.text().split(", ")).map(text -> it.name() + "=" + text))
        .map(entry -> entry.substring(prefix.length()))
        .collect(Collectors.joining(" "));
  }
}
