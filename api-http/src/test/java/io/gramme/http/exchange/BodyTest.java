package io.gramme.http.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BodyTest {

  private static final int LARGEST_PIECE = 32 << 10;

  @Test
  void returnsWrittenBytesInShortPieces() {
    byte[] bytes = new byte[100_001];
    new Random(1).nextBytes(bytes);
    BodyWriter writer = new BodyWriter();
    writer.write(bytes[0]);
    writer.write(bytes, 1, 70_000);
    writer.write(bytes, 70_001, 30_000);
    assertThat(writer.size()).isEqualTo(bytes.length);
    Body body = writer.body();
    assertThat(body.size()).isEqualTo(bytes.length);
    assertThat(body.bytes()).isEqualTo(bytes);
    assertThat(body.pieces()).allMatch(piece -> piece.size() <= LARGEST_PIECE);
  }

  @Test
  void writesSameDocumentAsJson() {
    Map<String, Object> fields = Map.of("props", Map.of("n_val", 3));
    List<String> names =
        IntStream.range(0, 9_999).mapToObj(number -> "k\"\u00e4" + number).toList();
    ListDocument list = new ListDocument(fields, "keys");
    for (int i = 0; i < names.size(); i += 99) list.add(names.subList(i, i + 99));
    Map<String, Object> document = new LinkedHashMap<>(fields);
    document.put("keys", names);
    assertThat(list.end(Map.of()).text()).isEqualTo(new Json(document).bytes().text());
  }

  @Test
  void emptyBodyHasNoPieces() {
    assertThat(Body.of(Blob.EMPTY)).isEqualTo(Body.EMPTY);
    assertThat(new BodyWriter().body().bytes()).isEmpty();
  }
}
