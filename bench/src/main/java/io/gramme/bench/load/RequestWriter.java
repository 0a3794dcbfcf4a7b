package io.gramme.bench.load;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Writes the heads of HTTP/1.1 requests from prepared parts. */
final class RequestWriter {

  /** The highest length of a request head. */
  static final int MAX_HEAD_BYTES = 2048;

  private static final int MAX_PART_BYTES = MAX_HEAD_BYTES / 3;

  private static final byte[] LINE_END = bytes("\r\n");
  private static final byte[] IF_MATCH = bytes("If-Match:");

  private final IndexUse indexes;
  private final SplittableRandom random = new SplittableRandom();
  private final byte[][] indexHeaders;
  private final byte[] find;
  private final byte[] get;
  private final byte[] put;
  private final byte[] afterGet;
  private final byte[] afterPut;

  /**
   * Creates the writer of a scenario. Rejects a bucket or query that is too long.
   *
   * @param bodyBytes the length of the body of each write
   * @param access for a node with https and users
   */
  RequestWriter(Scenario scenario, int bodyBytes, Optional<SecureAccess> access) {
    String bucket = scenario.bucketPath();
    String path = " " + bucket + (scenario.dataType().isPresent() ? "/datatypes/" : "/keys/");
    indexes = scenario.indexes();
    indexHeaders =
        IntStream.range(0, indexes.entries())
            .mapToObj(index -> bytes("x-riak-index-" + IndexUse.name(index) + ": "))
            .toArray(byte[][]::new);
    find = bytes("GET " + bucket + "/index/" + IndexUse.name(0) + "/");
    get = bytes("GET" + path);
    put = bytes((scenario.hasSets() ? "POST" : scenario.write().method()) + path);
    String login = access.map(it -> "Authorization: " + it.authorization() + "\r\n").orElse("");
    String host = " HTTP/1.1\r\nHost: localhost\r\n" + login;
    afterGet = bytes(query(scenario.readQuery()) + host);
    String type =
        scenario.hasSets() ? "Content-Type: application/json\r\n" : scenario.write().headers();
    String headers = type + "Content-Length: " + bodyBytes + "\r\n";
    afterPut = bytes(query(scenario.writeQuery()) + host + headers);
    if (get.length > MAX_PART_BYTES || Math.max(afterGet.length, afterPut.length) > MAX_PART_BYTES)
      throw new IllegalArgumentException(
          "the bucket or query of " + scenario.name() + " is too long");
  }

  /** Writes the head of a request, with the empty line at its end. */
  void write(Request request, ByteBuffer out) {
    boolean reads = request.kind().reads();
    if (request.kind() == Request.Kind.QUERY) {
      number(indexes.sharedTerm(request.key()), out.put(find));
    } else {
      out.put(reads ? get : put).put((byte) request.kind().keyPrefix());
      number(request.key(), out);
    }
    out.put(reads ? afterGet : afterPut);
    if (!reads) writeEntries(request.key(), out);
    out.put(LINE_END);
  }

  /** Writes the head of a write that has a tag as its condition. */
  void writeIfMatch(Request request, byte[] tag, ByteBuffer out) {
    write(request, out);
    out.position(out.position() - LINE_END.length);
    out.put(IF_MATCH).put(tag).put(LINE_END).put(LINE_END);
  }

  private void writeEntries(int key, ByteBuffer out) {
    for (int index = 0; index < indexHeaders.length; index++) {
      number(indexes.term(index, key, random), out.put(indexHeaders[index]));
      out.put(LINE_END);
    }
  }

  private static void number(int value, ByteBuffer out) {
    if (value >= 10) number(value / 10, out);
    out.put((byte) ('0' + value % 10));
  }

  private static String query(String query) {
    return query.isEmpty() ? "" : "?" + query;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
