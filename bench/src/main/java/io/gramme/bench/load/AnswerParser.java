package io.gramme.bench.load;

import io.gramme.bench.load.Conversation.Progress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Parses HTTP/1.1 responses of a connection with one request at a time, in pieces of any size. It
 * stores only the length of a body. It supports {@code Content-Length}, but no chunked responses.
 * Not thread-safe.
 */
final class AnswerParser {

  private static final byte[] LENGTH = bytes("content-length:");
  private static final byte[] CODING = bytes("transfer-encoding:");
  private static final byte[] CLOSE = bytes("connection: close");
  private static final byte[] TAG = bytes("etag:");
  private static final byte[] VERSION = bytes("http/1.1 ");
  private static final byte[] NOTHING = {};
  private static final int MAX_HEAD_BYTES = 1 << 20;

  private final byte[] line = new byte[64];
  private int lineLength;
  private int headLength;
  private boolean inBody;
  private int status;
  private long length;
  private long missing;
  private boolean closes;
  private byte[] tag = NOTHING;
  private byte[] sought = NOTHING;
  private int matched;
  private int occurrences;

  /** Resets the parser for the next response. */
  void next() {
    lineLength = 0;
    headLength = 0;
    inBody = false;
    status = 0;
    length = 0;
    closes = false;
    sought = NOTHING;
    matched = 0;
    occurrences = 0;
  }

  /** Counts a text in the body of this response. */
  void count(String text) {
    sought = bytes(text);
  }

  /** How often the body has the text of {@link #count}. */
  int occurrences() {
    return occurrences;
  }

  /** The status of the response; 0 before its first line was parsed. */
  int status() {
    return status;
  }

  /** The value of {@code Content-Length}. */
  long length() {
    return length;
  }

  /** The last {@code ETag} of this connection, with the space before it. */
  byte[] tag() {
    return tag;
  }

  /** Whether the server closes the connection after this answer. */
  boolean closes() {
    return closes;
  }

  /** Parses a piece up to the end of the response. */
  Progress read(ByteBuffer piece) {
    while (!inBody) {
      if (!piece.hasRemaining()) return Progress.MORE;
      byte one = piece.get();
      if (one != '\n') {
        if (lineLength < line.length) line[lineLength] = one;
        lineLength++;
        if (++headLength > MAX_HEAD_BYTES) return Progress.MALFORMED;
      } else if (!endLine()) {
        return Progress.MALFORMED;
      }
    }
    int taken = (int) Math.min(missing, piece.remaining());
    if (sought.length > 0) for (int i = 0; i < taken; i++) match(piece.get(piece.position() + i));
    piece.position(piece.position() + taken);
    missing -= taken;
    return missing == 0 ? Progress.WHOLE : Progress.MORE;
  }

  private void match(byte one) {
    if (one != sought[matched]) matched = 0;
    if (one == sought[matched] && ++matched == sought.length) {
      occurrences++;
      matched = 0;
    }
  }

  /** Parses a line of the head. Returns false if it is invalid. */
  private boolean endLine() {
    int end = Math.min(lineLength, line.length);
    if (end > 0 && line[end - 1] == '\r') end--;
    lineLength = 0;
    if (status == 0) return startsWith(VERSION, end) && statusOf(end);
    if (end == 0) {
      inBody = true;
      missing = status == 204 || status == 304 ? 0 : length;
      return true;
    }
    if (startsWith(LENGTH, end)) return lengthOf(end);
    if (startsWith(CLOSE, end)) closes = true;
    if (startsWith(TAG, end)) tag = Arrays.copyOfRange(line, TAG.length, end);
    return !startsWith(CODING, end);
  }

  private boolean statusOf(int end) {
    long number = number(VERSION.length, Math.min(end, VERSION.length + 3));
    status = (int) number;
    return number >= 200 && number <= 599;
  }

  private boolean lengthOf(int end) {
    int from = LENGTH.length;
    while (from < end && line[from] == ' ') from++;
    length = number(from, end);
    return length >= 0;
  }

  /** The number in a part of the line; -1 if there is none. */
  private long number(int from, int end) {
    if (from >= end || end - from > 12) return -1;
    long value = 0;
    for (int i = from; i < end; i++) {
      if (line[i] < '0' || line[i] > '9') return -1;
      value = value * 10 + line[i] - '0';
    }
    return value;
  }

  private boolean startsWith(byte[] words, int end) {
    if (end < words.length) return false;
    for (int i = 0; i < words.length; i++) {
      if (lowerCase(line[i]) != words[i]) return false;
    }
    return true;
  }

  private static byte lowerCase(byte one) {
    return one >= 'A' && one <= 'Z' ? (byte) (one + ('a' - 'A')) : one;
  }

  private static byte[] bytes(String words) {
    return words.getBytes(StandardCharsets.US_ASCII);
  }
}
