package io.gramme.bench.load;

import io.gramme.bench.load.Conversation.Progress;
import io.gramme.bench.load.Outcomes.Failure;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/** The requests of a scenario with JSON values: single ones, batches and queries. */
final class RecordConversation implements Conversation {

  private final Scenario scenario;
  private final IndexUse indexes;
  private final RecordUse records;
  private final String host;
  private final String bucketPath;
  private final SplittableRandom random = new SplittableRandom();
  private final AnswerParser parser = new AnswerParser();
  private int expectedStatus;
  private int expectedOccurrences;

  RecordConversation(Scenario scenario, Optional<SecureAccess> access) {
    this.scenario = scenario;
    this.indexes = scenario.indexes();
    this.records = scenario.records();
    this.bucketPath = scenario.bucketPath();
    this.host =
        " HTTP/1.1\r\nHost: localhost\r\n"
            + access.map(it -> "Authorization: " + it.authorization() + "\r\n").orElse("");
  }

  @Override
  public ByteBuffer[] begin(Request request) {
    parser.next();
    expectedStatus = 200;
    expectedOccurrences = 0;
    String text =
        request.kind() == Request.Kind.QUERY
            ? query(request.key())
            : records.batch() > 0 ? batch(request) : single(request);
    return new ByteBuffer[] {
      ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)), Bodies.NONE
    };
  }

  private String query(int key) {
    if (records.hasValues()) expect("status\":200", indexes.results());
    else expect("\"k", indexes.results() + 1);
    return head(
            "GET",
            "/index/"
                + IndexUse.name(0)
                + "/"
                + indexes.sharedTerm(key)
                + "?values="
                + records.hasValues()
                + "&"
                + scenario.readQuery())
        + "\r\n";
  }

  private String single(Request request) {
    String path = "/keys/k" + request.key() + parameters(request);
    if (request.kind().reads()) return head("GET", path) + "\r\n";
    expectedStatus = 204;
    int[] terms = terms(request.key());
    StringBuilder head = new StringBuilder(head("PUT", path));
    for (int i = 0; !records.isDeclared() && i < terms.length; i++)
      head.append("x-riak-index-")
          .append(IndexUse.name(i))
          .append(": ")
          .append(terms[i])
          .append("\r\n");
    return withBody(head.toString(), value(terms));
  }

  /** Keys with consecutive numbers lie in unrelated partitions. */
  private String batch(Request request) {
    boolean reads = request.kind().reads();
    expect("status\":20", records.batch());
    StringJoiner body = new StringJoiner(",", reads ? "{\"get\":[" : "{\"write\":[", "]}");
    for (int i = 0; i < records.batch(); i++) {
      int key = (request.key() + i) % scenario.keys();
      body.add(
          reads
              ? "\"k" + key + '"'
              : "{\"key\":\"k" + key + "\",\"value\":" + value(terms(key)) + "}");
    }
    return withBody(head("POST", "/batch" + parameters(request)), body.toString());
  }

  private int[] terms(int key) {
    return IntStream.range(0, indexes.entries())
        .map(index -> indexes.term(index, key, random))
        .toArray();
  }

  /** The terms, and then short fields with random texts, up to the length of a value. */
  private String value(int[] terms) {
    StringBuilder value = new StringBuilder(scenario.valueBytes()).append('{');
    for (int i = 0; i < terms.length; i++)
      value.append('"').append(IndexUse.name(i)).append("\":").append(terms[i]).append(',');
    for (int i = 0; value.length() + 64 < scenario.valueBytes(); i++)
      value
          .append("\"field")
          .append(i)
          .append("\":\"")
          .append(Long.toHexString(random.nextLong()))
          .append(Long.toHexString(random.nextLong()))
          .append("\",");
    value.append("\"end\":\"");
    return value
        .append("x".repeat(Math.max(0, scenario.valueBytes() - value.length() - 2)))
        .append("\"}")
        .toString();
  }

  private String parameters(Request request) {
    String query = request.kind().reads() ? scenario.readQuery() : scenario.writeQuery();
    return query.isEmpty() ? "" : "?" + query;
  }

  private String head(String method, String path) {
    return method + " " + bucketPath + path + host;
  }

  private static String withBody(String head, String body) {
    return head
        + "Content-Type: application/json\r\nContent-Length: "
        + body.length()
        + "\r\n\r\n"
        + body;
  }

  private void expect(String sought, int count) {
    parser.count(sought);
    expectedOccurrences = count;
  }

  @Override
  public Progress read(ByteBuffer piece) {
    return parser.read(piece);
  }

  @Override
  public Optional<String> error() {
    if (parser.status() != expectedStatus) return Optional.of(String.valueOf(parser.status()));
    return parser.occurrences() == expectedOccurrences
        ? Optional.empty()
        : Optional.of(Failure.WRONG_NUMBER_OF_RESULTS.text());
  }

  @Override
  public boolean closes() {
    return parser.closes();
  }
}
