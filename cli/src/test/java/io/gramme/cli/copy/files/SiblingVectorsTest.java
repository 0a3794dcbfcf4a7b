package io.gramme.cli.copy.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.api.metadata.Metadata;
import io.gramme.cli.copy.importing.Item;
import io.gramme.cli.copy.records.Content;
import io.gramme.core.model.Attributes;
import io.gramme.core.model.Value;
import java.util.HexFormat;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** An import reads the examples that all readers of a sibling share. */
class SiblingVectorsTest {

  @ParameterizedTest
  @CsvFileSource(
      files = "../docs/develop/vectors/siblings.tsv",
      delimiter = '\t',
      quoteCharacter = '\'')
  void readsSibling(String sibling, String hex, String type, String terms, String metadata) {
    Value value = read("{\"bucket\":\"b\",\"key\":\"k\",\"siblings\":[" + sibling + "]}");

    assertThat(value.data().bytes()).isEqualTo(HexFormat.of().parseHex(hex));
    assertThat(value.contentType()).isEqualTo(type);
    assertThat(
            Metadata.of(value).indexes().stream()
                .map(it -> it.index().text() + "=" + it.term().text())
                .collect(Collectors.joining(" ")))
        .isEqualTo(terms);
    assertThat(
            Metadata.of(value).userMetadata().stream()
                .map(it -> it.name().text() + "=" + it.value().text())
                .map(entry -> entry.substring(Attributes.META.length()))
                .collect(Collectors.joining(" ")))
        .isEqualTo(metadata);
  }

  private static Value read(String line) {
    Item item = ReadFile.of(line).items().get(0);
    assertThat(item).isInstanceOf(Item.Entry.class);
    Content.Values values = (Content.Values) ((Item.Entry) item).content().get();
    return (Value) values.siblings().get(0).payload();
  }
}
