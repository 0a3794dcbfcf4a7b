package io.gramme.bench.load;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.gramme.bench.load.Outcomes.Failure;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The requests of a scenario as prepared statements of Cassandra, with quorums. */
final class CqlConversation implements Conversation {

  /** The statement has values, and its result needs no names of columns. */
  private static final byte FLAGS = 3;

  /** A result without rows: its kind, its flags, and the numbers of its columns and rows. */
  private static final int NO_ROWS_BYTES = 4 * Integer.BYTES;

  /** The id of a prepared statement follows the kind of the result, and its own length. */
  private static final int ID_OFFSET = Cql.HEAD_BYTES + Integer.BYTES + Short.BYTES;

  private static final int ID_BYTES = 16;

  private final Bodies bodies;

  /** The last two prepare the read and the write. */
  private final List<ByteBuffer> opening;

  /** The possible id in each response to {@link #opening} so far. */
  private final List<byte[]> ids = new ArrayList<>();

  /** The beginning of the response. The rest is only counted. */
  private final ByteBuffer start = ByteBuffer.allocate(ID_OFFSET + ID_BYTES);

  private Request.Kind kind = Request.Kind.READ;
  private int receivedBytes;

  CqlConversation(Scenario scenario, Bodies bodies, boolean logsIn) {
    this.bodies = bodies;
    this.opening = Cql.opening(logsIn);
    opening.add(Cql.prepare("SELECT v FROM " + Cql.tableOf(scenario) + " WHERE k = ?"));
    opening.add(Cql.prepare("INSERT INTO " + Cql.tableOf(scenario) + " (k, v) VALUES (?, ?)"));
  }

  @Override
  public void onOpened() {
    ids.clear();
  }

  @Override
  public ByteBuffer[] begin(Request request) {
    kind = request.kind();
    start.clear();
    receivedBytes = 0;
    if (!isOpen()) return new ByteBuffer[] {opening.get(ids.size()).duplicate()};
    byte[] key = (kind.keyPrefix() + Integer.toString(request.key())).getBytes(US_ASCII);
    int ownBytes = Short.BYTES + ID_BYTES + 2 * Short.BYTES + 1 + Integer.BYTES + key.length;
    ByteBuffer head =
        kind.reads()
            ? Cql.head(Cql.EXECUTE, ownBytes, 0)
            : Cql.head(Cql.EXECUTE, ownBytes + Integer.BYTES, bodies.length());
    head.putShort((short) ID_BYTES).put(ids.get(ids.size() - (kind.reads() ? 2 : 1)));
    head.putShort(Cql.QUORUM).put(FLAGS).putShort((short) (kind.reads() ? 1 : 2));
    head.putInt(key.length).put(key);
    if (kind.reads()) return new ByteBuffer[] {head.flip()};
    return new ByteBuffer[] {head.putInt(bodies.length()).flip(), bodies.next()};
  }

  @Override
  public Progress read(ByteBuffer piece) {
    receivedBytes += piece.remaining();
    start.put(piece.slice(piece.position(), Math.min(piece.remaining(), start.remaining())));
    piece.position(piece.limit());
    if (receivedBytes < Cql.HEAD_BYTES || receivedBytes < Cql.HEAD_BYTES + bodyBytes())
      return Progress.MORE;
    if (receivedBytes > Cql.HEAD_BYTES + bodyBytes()) return Progress.MALFORMED;
    if (isOpen() || isError()) return Progress.WHOLE;
    ids.add(Arrays.copyOfRange(start.array(), ID_OFFSET, ID_OFFSET + ID_BYTES));
    return Progress.AGAIN;
  }

  @Override
  public Optional<String> error() {
    if (isError()) return Optional.of("error %04x".formatted(start.getInt(Cql.HEAD_BYTES)));
    int expected =
        NO_ROWS_BYTES + (kind == Request.Kind.READ ? Integer.BYTES + bodies.length() : 0);
    return kind.reads() && bodyBytes() != expected
        ? Optional.of(Failure.WRONG_LENGTH.text())
        : Optional.empty();
  }

  /** A connection whose opening has failed begins again. */
  @Override
  public boolean closes() {
    return !isOpen();
  }

  private boolean isOpen() {
    return ids.size() == opening.size();
  }

  private boolean isError() {
    return start.get(Cql.OPCODE_OFFSET) == Cql.ERROR;
  }

  private int bodyBytes() {
    return start.getInt(Cql.LENGTH_OFFSET);
  }
}
