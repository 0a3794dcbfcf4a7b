package io.gramme.fuzz;

import io.gramme.bench.http.Node;
import io.gramme.bench.pb.Frame;
import io.gramme.pb.frame.Code;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * Sends random frames. A connection first carries frames with the right length. Each of them must
 * receive its response, and the connection must stay open. Then it ends with a wrong length, a cut
 * frame, a slow frame, or responses that are not read.
 */
final class FrameSender implements Sender {

  private static final int MAX_BATCHES = 8;
  private static final int MAX_PIPELINED = 60;
  private static final int MAX_SLOW = 4;
  private static final int SHOWN_BYTES = 120;

  /** The buffers of a socket take so much, even if the node waits until responses are read. */
  private static final int MAX_UNREAD_BYTES = 32 << 10;

  private static final List<Integer> LENGTHS =
      List.of(
          0, 1, 20_000, 1 << 20, 2 << 20, (64 << 20) + 1, Integer.MAX_VALUE, Integer.MIN_VALUE, -1);

  private final SplittableRandom random;
  private final FrameMutation mutation;
  private final Counts counts;
  private final Deque<SlowFrame> slow = new ArrayDeque<>();

  FrameSender(SplittableRandom random, Counts counts) {
    this.random = random;
    this.mutation = new FrameMutation(random);
    this.counts = counts;
  }

  /** Gives the bucket of old counters its properties. */
  static void prepare(Node port) throws IOException {
    FrameCorpus.Request change = FrameCorpus.ALLOW_COUNTERS;
    Frame response = FrameConnection.ask(port, Frame.of(change.code(), change.message()));
    if (response.isError()) throw new IOException(port + " responds " + response.errorText());
  }

  @Override
  public void visit(Node port) throws IOException {
    slow.removeIf(frame -> !frame.continues());
    try (FrameConnection connection = new FrameConnection(port)) {
      for (int i = random.nextInt(MAX_BATCHES); i >= 0; i--)
        if (!isAnswered(connection, batch())) return;
      end(connection);
    }
    if (random.nextInt(8) == 0) beginSlowFrame(port);
  }

  @Override
  public void finish() {
    slow.forEach(SlowFrame::close);
  }

  private List<Frame> batch() {
    int size = random.nextInt(4) == 0 ? 1 : 1 + random.nextInt(MAX_PIPELINED);
    List<Frame> batch = new ArrayList<>();
    for (int i = 0; i < size; i++) batch.add(mutation.next());
    return batch;
  }

  /** Sends frames with as few pauses as possible, and checks their responses. */
  private boolean isAnswered(FrameConnection connection, List<Frame> batch) {
    List<Frame> unread = new ArrayList<>();
    int bytes = 0;
    boolean mustWait = false;
    for (Frame frame : batch) {
      if (mustWait || bytes + frame.size() > MAX_UNREAD_BYTES) {
        if (!isAnsweredTogether(connection, unread)) return false;
        unread.clear();
        bytes = 0;
      }
      unread.add(frame);
      bytes += frame.size();
      // A node may close the connection if bytes follow this request before its response.
      mustWait = Code.ofRequest(frame.code()).filter(Code.START_TLS::equals).isPresent();
    }
    return isAnsweredTogether(connection, unread);
  }

  private boolean isAnsweredTogether(FrameConnection connection, List<Frame> frames) {
    int answered = 0;
    try {
      counts.addSent(frames.size());
      byte[] bytes = bytesOf(frames);
      int cut = random.nextInt(4) == 0 ? random.nextInt(bytes.length + 1) : bytes.length;
      connection.send(Arrays.copyOf(bytes, cut));
      connection.send(Arrays.copyOfRange(bytes, cut, bytes.length));
      for (; answered < frames.size(); answered++)
        check(frames.get(answered), connection.responseTo(frames.get(answered)));
      return true;
    } catch (IOException e) {
      counts.addFault(connection + ": " + e + " after " + shown(frames.get(answered)));
      return false;
    }
  }

  private void check(Frame request, Frame response) throws IOException {
    counts.addAnswered(1);
    if (!response.isError()) Code.ofRequest(request.code()).ifPresent(counts::addAccepted);
    else if (response.errorText().toLowerCase(Locale.ROOT).startsWith("internal error"))
      counts.addFault("internal error after " + shown(request));
  }

  /**
   * A node may close the connection at any time now. It must when the client has ended its side.
   */
  private void end(FrameConnection connection) {
    byte[] frame = mutation.next().bytes();
    try {
      counts.addSent(1);
      switch (random.nextInt(4)) {
        case 0 -> connection.sendLast(Arrays.copyOf(frame, random.nextInt(frame.length)));
        case 1 -> connection.sendLast(withLength(frame, frame.length - 8 + random.nextInt(9)));
        case 2 ->
            connection.sendLast(withLength(frame, LENGTHS.get(random.nextInt(LENGTHS.size()))));
        default -> connection.send(frame);
      }
    } catch (SocketTimeoutException e) {
      counts.addFault(connection + " keeps a connection open that its client has ended");
    } catch (IOException e) {
      // The node has reset the connection.
    }
  }

  private void beginSlowFrame(Node port) throws IOException {
    if (slow.size() == MAX_SLOW) slow.remove().close();
    counts.addSent(1);
    slow.add(new SlowFrame(new RawConnection(port), mutation.next().bytes(), random.split()));
  }

  private static byte[] withLength(byte[] frame, int length) {
    return ByteBuffer.wrap(frame).putInt(0, length).array();
  }

  private static byte[] bytesOf(List<Frame> frames) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (Frame frame : frames) bytes.writeBytes(frame.bytes());
    return bytes.toByteArray();
  }

  private static String shown(Frame frame) {
    byte[] bytes = frame.bytes();
    String start = HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, SHOWN_BYTES));
    return "the frame " + start + (bytes.length > SHOWN_BYTES ? "…" : "");
  }
}
