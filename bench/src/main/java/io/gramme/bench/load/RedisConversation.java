package io.gramme.bench.load;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.gramme.bench.load.Outcomes.Failure;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The requests of a scenario as GET, SET and INCR of Redis. Each key begins with the bucket's name.
 */
final class RedisConversation implements Conversation {

  private static final String WAIT_QUERY = "wait=1";
  private static final String WAIT = "*3\r\n$4\r\nWAIT\r\n$1\r\n1\r\n$4\r\n1000\r\n";
  private static final int MAX_LINE_CHARS = 4_096;
  private static final int LINE_END_BYTES = 2;

  /** The rest of an error's text can name a key, which would make each error a new kind. */
  private static final int MAX_ERROR_CHARS = 24;

  private final Bodies bodies;
  private final String prefix;
  private final boolean waits;
  private final boolean increments;
  private final byte[] endOfWrite;
  private final StringBuilder line = new StringBuilder();
  private Request.Kind kind = Request.Kind.READ;
  private int missingReplies;
  private int missingValueBytes;
  private Optional<String> error = Optional.empty();

  /** Rejects all queries but the one that lets each write wait for a replica. */
  RedisConversation(Scenario scenario, Bodies bodies) {
    this.bodies = bodies;
    this.prefix = scenario.bucket() + ":";
    this.increments = scenario.write() == WriteForm.INCREMENT;
    this.waits = !increments && scenario.writeQuery().equals(WAIT_QUERY);
    this.endOfWrite = ("\r\n" + (waits ? WAIT : "")).getBytes(US_ASCII);
    Scenario.require(scenario.readQuery().isEmpty(), "read-query", scenario.readQuery());
    Scenario.require(
        waits || scenario.writeQuery().isEmpty(), "write-query", scenario.writeQuery());
  }

  @Override
  public ByteBuffer[] begin(Request request) {
    kind = request.kind();
    line.setLength(0);
    missingReplies = waits && !kind.reads() ? 2 : 1;
    missingValueBytes = 0;
    error = Optional.empty();
    String name = prefix + kind.keyPrefix() + request.key();
    String key = "$" + name.length() + "\r\n" + name + "\r\n";
    if (kind.reads()) return new ByteBuffer[] {bytesOf("*2\r\n$3\r\nGET\r\n" + key)};
    if (increments) return new ByteBuffer[] {bytesOf("*2\r\n$4\r\nINCR\r\n" + key)};
    ByteBuffer head = bytesOf("*3\r\n$3\r\nSET\r\n" + key + "$" + bodies.length() + "\r\n");
    return new ByteBuffer[] {head, bodies.next(), ByteBuffer.wrap(endOfWrite)};
  }

  @Override
  public Progress read(ByteBuffer piece) {
    while (piece.hasRemaining() && (missingReplies > 0 || missingValueBytes > 0)) {
      if (missingValueBytes > 0) {
        int skipped = Math.min(missingValueBytes, piece.remaining());
        piece.position(piece.position() + skipped);
        missingValueBytes -= skipped;
      } else if (!add((char) piece.get())) return Progress.MALFORMED;
    }
    return missingReplies > 0 || missingValueBytes > 0 ? Progress.MORE : Progress.WHOLE;
  }

  @Override
  public Optional<String> error() {
    return error;
  }

  @Override
  public boolean closes() {
    return false;
  }

  /** Returns false if the character makes the reply malformed. */
  private boolean add(char character) {
    if (character != '\n') return line.append(character).length() <= MAX_LINE_CHARS;
    String reply = line.toString().strip();
    line.setLength(0);
    missingReplies--;
    if (reply.startsWith("-")) fail(reply.substring(1, Math.min(reply.length(), MAX_ERROR_CHARS)));
    else if (kind.reads()) return beginValue(reply);
    else if (increments) return reply.startsWith(":");
    else if (reply.equals(":0")) fail("no replica");
    else return waits && missingReplies == 0 ? reply.startsWith(":") : reply.equals("+OK");
    return true;
  }

  private boolean beginValue(String reply) {
    if (!reply.startsWith("$")) return false;
    try {
      int length = Integer.parseInt(reply.substring(1));
      if (length >= 0) missingValueBytes = length + LINE_END_BYTES;
      if (length != (kind == Request.Kind.READ ? bodies.length() : -1))
        fail(Failure.WRONG_LENGTH.text());
      return true;
    } catch (NumberFormatException e) {
      return false;
    }
  }

  private void fail(String reason) {
    if (error.isEmpty()) error = Optional.of(reason);
  }

  private static ByteBuffer bytesOf(String text) {
    return ByteBuffer.wrap(text.getBytes(US_ASCII));
  }
}
