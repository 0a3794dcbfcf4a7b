package io.gramme.http.parser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

@Tag("cluster")
class RequestReaderProperties {

  /** The bytes of a request, and its body. */
  record Written(String bytes, String body) {}

  @Property(tries = 500)
  void readsSameRequestsForAnyPacketBoundaries(
      @ForAll("requests") List<Written> requests, @ForAll("cuts") List<Integer> cuts) {
    String bytes = requests.stream().map(Written::bytes).collect(Collectors.joining());
    List<ReadRequests.Read> read = ReadRequests.of(bytes, cuts);
    assertThat(read).extracting(ReadRequests.Read::body).isEqualTo(bodies(requests));
    assertThat(read).isEqualTo(ReadRequests.of(bytes));
  }

  private static List<String> bodies(List<Written> requests) {
    return requests.stream().map(Written::body).toList();
  }

  /**
   * Damaged bytes result in requests or a rejection. The reader ignores all bytes after a
   * rejection.
   */
  @Property(tries = 2000)
  void rejectsSameBytesForAnyPacketBoundaries(
      @ForAll("requests") List<Written> requests,
      @ForAll("damage") String damage,
      @ForAll int index,
      @ForAll("cuts") List<Integer> cuts) {
    StringBuilder bytes = new StringBuilder();
    requests.forEach(request -> bytes.append(request.bytes()));
    int at = Math.floorMod(index, bytes.length() + 1);
    bytes.replace(at, Math.min(bytes.length(), at + damage.length()), damage);
    assertThat(ReadRequests.of(bytes.toString(), cuts))
        .isEqualTo(ReadRequests.of(bytes.toString()));
  }

  @Provide
  Arbitrary<List<Integer>> cuts() {
    return Arbitraries.integers().between(0, 200_000).list().ofMaxSize(20);
  }

  @Provide
  Arbitrary<String> damage() {
    return Arbitraries.of(
        "\r", "\n", "\0", " ", ":", "0", "f", "\r\n", "\r\n\r\n", "\u00e9", "x\n");
  }

  @Provide
  Arbitrary<List<Written>> requests() {
    return Arbitraries.oneOf(plain(), sized(), chunked()).list().ofMinSize(1).ofMaxSize(5);
  }

  private static Arbitrary<Written> plain() {
    return Arbitraries.of("", "\r\n").map(blank -> new Written(blank + head("GET", ""), ""));
  }

  private static Arbitrary<Written> sized() {
    return bodies()
        .map(body ->
            new Written(head("PUT", "Content-Length: " + body.length() + "\r\n") + body, body));
  }

  private static Arbitrary<Written> chunked() {
    return Combinators.combine(bodies(), Arbitraries.integers().between(1, 30_000))
        .as((body, size) -> new Written(chunked(body, size), body));
  }

  private static String chunked(String body, int size) {
    StringBuilder bytes = new StringBuilder(head("PUT", "Transfer-Encoding: chunked\r\n"));
    for (int from = 0; from < body.length(); from += size) {
      String chunk = body.substring(from, Math.min(body.length(), from + size));
      bytes.append(Integer.toHexString(chunk.length())).append(";a=b\r\n").append(chunk);
      bytes.append("\r\n");
    }
    return bytes.append("0\r\nTrailer: x\r\n\r\n").toString();
  }

  private static Arbitrary<String> bodies() {
    return Arbitraries.of(0, 1, 100, 16_383, 16_384, 16_385, 40_000)
        .map(length -> "0123456789\r\n\r\n".repeat(length / 14 + 1).substring(0, length));
  }

  private static String head(String method, String headers) {
    return method + " /a/b HTTP/1.1\r\nHost: a\r\nX-Name: \u00e9\r\n" + headers + "\r\n";
  }
}
