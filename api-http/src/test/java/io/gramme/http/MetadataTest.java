package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MetadataTest {

  @AutoClose private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
  }

  private static RawResponse storedAndFetched(String key, String headers) {
    RawResponse stored =
        server.send(
            "PUT /buckets/b/keys/"
                + key
                + " HTTP/1.1\nContent-Type: text/plain\n"
                + headers
                + "\n\nx");
    assertThat(stored.status()).as(stored.body()).isEqualTo(204);
    return server.send("GET /buckets/b/keys/" + key + " HTTP/1.1");
  }

  @Test
  void returnsMetadataUnchanged() {
    RawResponse response =
        storedAndFetched(
            "all",
            "X-Riak-Meta-Color: Blue,  and; \"green\"\nX-Riak-Meta-a: 1\n"
                + "Link: </buckets/b1/keys/k1>; riaktag=\"friend, or foe\"\n"
                + "x-riak-index-field1_bin: val1\nX-Riak-Index-n_int: 5, -7\n"
                + "Content-Encoding: gzip");
    assertThat(response.headerLines())
        .contains(
            "X-Riak-Meta-Color: Blue,  and; \"green\"",
            "X-Riak-Meta-A: 1",
            "Link: </buckets/b1/keys/k1>; riaktag=\"friend, or foe\", </buckets/b>; rel=\"up\"",
            "x-riak-index-field1_bin: val1",
            "x-riak-index-n_int: 5, -7",
            "Content-Encoding: gzip");
  }

  @Test
  void returnsOneLineForEachIndex() {
    RawResponse response =
        storedAndFetched(
            "lines",
            "x-riak-index-a_bin: x\nX-Riak-Index-n_int: 5\nX-Riak-Index-A_bin: y, z\n"
                + "x-riak-index-n_int: -7\nx-riak-index-a_bin:");
    assertThat(response.headerLines())
        .filteredOn(line -> line.startsWith("x-riak-index-"))
        .containsExactly("x-riak-index-a_bin: x, y, z", "x-riak-index-n_int: 5, -7");
  }

  @Test
  void returnsUtf8AndLatin1Metadata() {
    String utf8 =
        new String("Zénobe ギリシャ 𝄞".getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    assertThat(storedAndFetched("utf8", "X-Riak-Meta-Name: " + utf8).header("X-Riak-Meta-Name"))
        .isEqualTo(utf8);
    assertThat(
            storedAndFetched("latin", "X-Riak-Meta-Name: Z\u00e9nobe").header("X-Riak-Meta-Name"))
        .isEqualTo("Z\u00e9nobe");
  }

  private static String utf8(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  /** Each char is one byte: Latin-1, complete and incomplete UTF-8, and bytes of neither. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Ren\u00e9",
        "\u00e9",
        "\u00ef\u00bf\u00a5100",
        "\u00ef\u00bf",
        "\u0092s",
        "\u00f0\u009f"
      })
  void returnsMetadataByteForByteWithNextHeader(String text) {
    RawResponse response =
        storedAndFetched("bytes", "X-Riak-Meta-A: " + text + "\nX-Riak-Meta-B: next");
    assertThat(response.header("X-Riak-Meta-A")).isEqualTo(text);
    assertThat(response.header("X-Riak-Meta-B")).isEqualTo("next");
  }

  @Test
  void returnsMetadataOfSiblingsByteForByte() {
    String path = "/types/siblings/buckets/m/keys/k HTTP/1.1\n";
    String price = utf8("\uffe5100");
    for (String text : List.of("Ren\u00e9", price))
      assertThat(
              server
                  .send("PUT " + path + "Content-Type: a/b\nX-Riak-Meta-A: " + text + "\n\nx")
                  .status())
          .isEqualTo(204);
    RawResponse response = server.send("GET " + path + "Accept: multipart/mixed");
    assertThat(response.body())
        .contains("X-Riak-Meta-A: Ren\u00e9\r\n", "X-Riak-Meta-A: " + price + "\r\n");
  }

  @Test
  void replacesAllMetadataWithNextWrite() {
    storedAndFetched("replaced", "X-Riak-Meta-Old: 1");
    assertThat(storedAndFetched("replaced", "X-Riak-Meta-New: 1").find("X-Riak-Meta-Old"))
        .isEmpty();
  }

  @Test
  void stores500Links() {
    String links =
        IntStream.range(0, 500)
            .mapToObj(i -> "</buckets/b/keys/k" + i + ">; riaktag=\"friend\"")
            .collect(Collectors.joining(", "));
    assertThat(storedAndFetched("links", "Link: " + links).header("Link"))
        .isEqualTo(links + ", </buckets/b>; rel=\"up\"");
  }

  @ParameterizedTest
  @CsvSource({
    "/buckets/b/keys/form, </buckets/b/keys/new>, </buckets/b/keys/o%2Fld>",
    "/riak/b/form, </riak/b/new>, </riak/b/o%2Fld>",
    "/types/default/buckets/b/keys/form, </buckets/b/keys/new>, </buckets/b/keys/o%2Fld>"
  })
  void returnsLinksInFormOfRequestPath(String path, String first, String second) {
    String links =
        "Link: </buckets/b/keys/new>; riaktag=\"a\", </riak/b/o%2Fld>; riaktag=\"b\","
            + " </types/siblings/buckets/b/keys/k>; riaktag=\"c\"";
    storedAndFetched("form", links);
    assertThat(server.send("GET " + path + " HTTP/1.1").header("Link"))
        .startsWith(
            first
                + "; riaktag=\"a\", "
                + second
                + "; riaktag=\"b\", </types/siblings/buckets/b/keys/k>; riaktag=\"c\", ");
  }

  @Test
  void acceptsHeadersOfResponseInWrite() {
    RawResponse first =
        storedAndFetched("back", "X-Riak-Meta-A: 1\nLink: </buckets/b/keys/o>; riaktag=\"t\"");
    String sent =
        first.headerLines().stream()
            .filter(line -> !line.matches("(?i)(Content-Length|Server|Date):.*"))
            .collect(Collectors.joining("\n"));
    RawResponse stored = server.send("PUT /buckets/b/keys/back HTTP/1.1\n" + sent + "\n\nnew");
    assertThat(stored.status()).as(stored.body()).isEqualTo(204);
    RawResponse second = server.send("GET /buckets/b/keys/back HTTP/1.1");
    assertThat(second.body()).isEqualTo("new");
    assertThat(second.header("Link")).isEqualTo(first.header("Link"));
    assertThat(second.header("X-Riak-Meta-A")).isEqualTo("1");
  }

  @Test
  void returnsNamesInSameSpellingAfterOtherRequests() {
    try (RawConnection connection = server.connect()) {
      for (String spelling : new String[] {"X-RIAK-META-ABC", "x-riak-meta-abc"}) {
        connection.send(
            "PUT /buckets/b/keys/case HTTP/1.1\nContent-Type: a/b\n" + spelling + ": v\n\nx");
        assertThat(connection.send("GET /buckets/b/keys/case HTTP/1.1").headerLines())
            .contains("X-Riak-Meta-Abc: v");
      }
    }
  }

  @Test
  void returnsTagAndDateInStandardFormat() {
    RawResponse response = storedAndFetched("etag", "X-Riak-ClientId: me");
    assertThat(response.header("ETag")).matches("\"[0-9A-Za-z]{10,22}\"");
    assertThat(response.header("Last-Modified"))
        .matches("(Mon|Tue|Wed|Thu|Fri|Sat|Sun), [0-9]{2} [A-Z][a-z]{2} [0-9]{4} [0-9:]{8} GMT");
    assertThat(server.send("GET /buckets/b/keys/etag HTTP/1.1").header("ETag"))
        .isEqualTo(response.header("ETag"));
    assertThat(response.headerLines().toString())
        .contains("X-Riak-Vclock:", "ETag:", "Last-Modified:", "Content-Type:");
  }
}
