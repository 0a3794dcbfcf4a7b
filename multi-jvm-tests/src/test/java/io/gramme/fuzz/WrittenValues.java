package io.gramme.fuzz;

import com.google.protobuf.ByteString;
import io.gramme.bench.http.Node;
import io.gramme.bench.options.Protocol;
import io.gramme.bench.pb.Frame;
import io.gramme.pb.frame.Code;
import io.gramme.pb.wire.Content;
import io.gramme.pb.wire.Pair;
import io.gramme.pb.wire.PutRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;

/**
 * Random values with random bytes in a header, in a bucket type that no other request uses. Every
 * acknowledged value must read back unchanged over HTTP. Thread-safe.
 */
final class WrittenValues {

  private static final String TYPE = "fuzz-kept";
  private static final String BUCKET = "kept";
  private static final String HEADER = "X-Riak-Meta-Bytes";
  private static final int MAX_BYTES = 2_000;
  private static final int MAX_HEADER_BYTES = 40;
  private static final int SILENCE_MILLIS = 70_000;
  private static final int ATTEMPTS = 20;

  /** The errors of the Protocol Buffers port for which HTTP has the status 503. */
  private static final Pattern UNAVAILABLE =
      Pattern.compile("overload|timeout|\\{.*_unsatisfied,.*");

  private final long seed;
  private final AtomicInteger begun = new AtomicInteger();
  private final Queue<Integer> acknowledged = new ConcurrentLinkedQueue<>();
  private final LongAdder rejected = new LongAdder();
  private final LongAccumulator slowestNanos = new LongAccumulator(Math::max, 0);

  /**
   * Creates an empty set of values.
   *
   * @param seed determines the value of each number
   */
  WrittenValues(long seed) {
    this.seed = seed;
  }

  /** Creates the bucket type, unless it exists. */
  static void prepare(Node node) throws IOException {
    byte[] props = ascii("{\"props\":{\"allow_mult\":false}}");
    String lines = "Content-Type: application/json\r\n";
    int status = ask(node, "POST /types/" + TYPE, ascii(lines), props).status();
    if (status != 204 && status != 409)
      throw new IOException(node + " responds " + status + " to a new bucket type");
  }

  /** The number of writes that have begun. */
  long begun() {
    return begun.get();
  }

  /** The numbers of the acknowledged values. */
  List<Integer> acknowledged() {
    return List.copyOf(acknowledged);
  }

  FuzzReport.Writes writes() {
    return new FuzzReport.Writes(
        acknowledged.size(), rejected.sum(), Duration.ofNanos(slowestNanos.get()));
  }

  /**
   * Writes the next value once.
   *
   * @throws IOException unless the node acknowledges it, or is unavailable at the moment
   */
  void write(Node port, Protocol protocol) throws IOException {
    int number = begun.getAndIncrement();
    long start = System.nanoTime();
    boolean isStored =
        switch (protocol) {
          case HTTP -> putOverHttp(port, number);
          case PB -> putAsFrame(port, number);
          case REDIS, REDIS_SERVER, CASSANDRA, ETCD ->
              throw new IllegalArgumentException("no write for " + protocol);
        };
    slowestNanos.accumulate(System.nanoTime() - start);
    if (isStored) acknowledged.add(number);
    else rejected.increment();
  }

  private boolean putAsFrame(Node port, int number) throws IOException {
    Pair.Builder header =
        Pair.newBuilder()
            .setKey(ByteString.copyFromUtf8(HEADER))
            .setValue(ByteString.copyFrom(headerOf(number)));
    PutRequest put =
        PutRequest.newBuilder()
            .setType(ByteString.copyFromUtf8(TYPE))
            .setBucket(ByteString.copyFromUtf8(BUCKET))
            .setKey(ByteString.copyFromUtf8(key(number)))
            .setContent(
                Content.newBuilder()
                    .setValue(ByteString.copyFrom(valueOf(number)))
                    .addUsermeta(header))
            .build();
    Frame response = FrameConnection.ask(port, Frame.of(Code.PUT, put));
    if (!response.isError()) return true;
    if (UNAVAILABLE.matcher(response.errorText()).matches()) return false;
    throw new IOException(response.errorText());
  }

  private boolean putOverHttp(Node node, int number) throws IOException {
    ByteArrayOutputStream headers = new ByteArrayOutputStream();
    headers.writeBytes(ascii("Content-Type: application/octet-stream\r\n" + HEADER + ": "));
    headers.writeBytes(headerOf(number));
    headers.writeBytes(ascii("\r\n"));
    int status = ask(node, "PUT " + path(number), headers.toByteArray(), valueOf(number)).status();
    if (status != 204 && status != 503) throw new IOException("status " + status);
    return status == 204;
  }

  /**
   * Reads an acknowledged value. Repeats the read up to twenty times after a 503.
   *
   * @return whether the value is unchanged
   */
  boolean isUnchanged(List<Node> nodes, int number) {
    for (int i = 0; i < ATTEMPTS; i++) {
      try {
        Node node = nodes.get((number + i) % nodes.size());
        RawResponse found = ask(node, "GET " + path(number), new byte[0], new byte[0]);
        if (found.status() != 503) return isRight(found, number);
      } catch (IOException e) {
        // Try the next node. The report shows a node that has ended.
      }
    }
    return false;
  }

  private boolean isRight(RawResponse found, int number) {
    String header = new String(headerOf(number), StandardCharsets.ISO_8859_1);
    return found.status() == 200
        && Arrays.equals(found.body(), valueOf(number))
        && found.header(HEADER).filter(header::equals).isPresent();
  }

  private static RawResponse ask(Node node, String line, byte[] headers, byte[] body)
      throws IOException {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    request.writeBytes(ascii(line + " HTTP/1.1\r\nHost: " + node + "\r\n"));
    request.writeBytes(headers);
    request.writeBytes(ascii("Content-Length: " + body.length + "\r\n\r\n"));
    request.writeBytes(body);
    try (RawConnection connection = new RawConnection(node)) {
      connection.send(request.toByteArray());
      return connection.response(SILENCE_MILLIS);
    }
  }

  private String path(int number) {
    return "/types/" + TYPE + "/buckets/" + BUCKET + "/keys/" + key(number);
  }

  private String key(int number) {
    return Long.toHexString(seed) + "-" + number;
  }

  private byte[] valueOf(int number) {
    SplittableRandom random = new SplittableRandom(seed + number);
    byte[] value = new byte[random.nextInt(MAX_BYTES)];
    random.nextBytes(value);
    return value;
  }

  /** Random printable characters of ISO 8859-1, which a header may contain. */
  private byte[] headerOf(int number) {
    SplittableRandom random = new SplittableRandom(~(seed + number));
    byte[] value = new byte[1 + random.nextInt(MAX_HEADER_BYTES)];
    for (int i = 0; i < value.length; i++)
      value[i] =
          (byte) (random.nextBoolean() ? random.nextInt(0x21, 0x7f) : random.nextInt(0xa1, 0x100));
    return value;
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
