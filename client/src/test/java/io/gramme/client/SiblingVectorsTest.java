package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.client.FakeNode.Answer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** The client reads the examples that all readers of a sibling share. */
class SiblingVectorsTest {

  @AutoClose private final FakeNode node = FakeNode.start();
  @AutoClose private final GrammeClient client = node.connect();

  /** The client returns neither the content type nor the metadata. */
  @ParameterizedTest
  @CsvFileSource(
      files = "../docs/develop/vectors/siblings.tsv",
      delimiter = '\t',
      quoteCharacter = '\'')
  void readsSibling(String sibling, String hex, String unusedType, String terms) {
    node.answering(
        Answer.of(
            200,
            "{\"results\":[{\"status\":200,\"siblings\":[" + sibling + "]},{\"status\":404}]}"));

    Found<byte[]> found = client.bucket("b", Codec.bytes()).getAll(List.of("k", "other")).get("k");

    assertThat(found.siblings()).containsExactly(HexFormat.of().parseHex(hex));
    assertThat(
            found.entries().stream()
                .map(it -> it.index() + "=" + it.term().text())
                .collect(Collectors.joining(" ")))
        .isEqualTo(terms);
  }
}
