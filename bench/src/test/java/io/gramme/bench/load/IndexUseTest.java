package io.gramme.bench.load;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.bench.load.Request.Kind;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class IndexUseTest {

  private final Scenarios shipped = Scenarios.read(Path.of("scenarios.conf"));
  private final Scenario queries =
      shipped.with(Map.of("keys", "6", "results", "2")).one("query-100k");
  private final HttpConversation conversation =
      new HttpConversation(queries, queries.bodies(), Optional.empty());

  @Test
  void writesKeepSharedTermAndChangeTheOther() {
    String head = head(Kind.WRITE, 5);
    assertThat(head)
        .containsPattern("\r\nx-riak-index-i0_int: 2\r\nx-riak-index-i1_bin: \\d+\r\n\r\n$");
    assertThat(head(Kind.WRITE, 5)).isNotEqualTo(head);
  }

  @Test
  void queryFailsUnlessItReturnsAllKeysOfItsTerm() {
    assertThat(head(Kind.QUERY, 5))
        .startsWith("GET /buckets/" + queries.bucket() + "/index/i0_int/2 ");
    assertThat(errorOf("{\"keys\":[\"k4\",\"k5\"]}")).isEmpty();
    assertThat(errorOf("{\"keys\":[\"k4\"]}")).contains("wrong number of results");
  }

  @Test
  void linesHaveTheKeysThatWritesWouldStore() throws IOException {
    StringWriter text = new StringWriter();
    new KeyLines(queries).print(new PrintWriter(text));
    List<String> lines = text.toString().lines().toList();
    assertThat(lines).hasSize(8).endsWith("{\"end\":true,\"keys\":6}");
    JsonNode last = new ObjectMapper().readTree(lines.get(6));
    assertThat(last.path("bucket").asText()).isEqualTo(queries.bucket());
    assertThat(last.path("key").asText()).isEqualTo("k5");
    assertThat(last.at("/siblings/0/indexes/i0_int/0").asText()).isEqualTo("2");
    assertThat(last.at("/siblings/0/value").binaryValue()).hasSize(queries.valueBytes());
  }

  @Test
  void rejectsQueriesWithUnknownNumberOfResults() {
    for (var fields : List.of(Map.of("results", "0"), Map.of("entries", "0"), Map.of("keys", "15")))
      assertThatIllegalArgumentException().isThrownBy(() -> shipped.with(fields).one("query-100k"));
  }

  private String head(Kind kind, int key) {
    return US_ASCII.decode(conversation.begin(new Request(kind, key))[0]).toString();
  }

  private Optional<String> errorOf(String body) {
    head(Kind.QUERY, 5);
    String response = "HTTP/1.1 200 OK\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    conversation.read(ByteBuffer.wrap(response.getBytes(US_ASCII)));
    return conversation.error();
  }
}
