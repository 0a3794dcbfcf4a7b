package io.gramme.http.parser;

/**
 * Reads a chunked body (RFC 9112, section 7.1). It checks chunk extensions and trailers, and drops
 * them. It accepts only the grammar of the RFC, and only CR LF as the end of a line, because a
 * proxy could find other chunks in other bytes.
 */
final class ChunkedBodyReader implements BodyReader {

  /** The maximum size of a chunk's size line, and of all trailers together. */
  static final int LINE_BYTES = 4 << 10;

  private static final int HEX_DIGIT_BITS = 4;
  private static final long MAX_CHUNK_BYTES = Long.MAX_VALUE >> HEX_DIGIT_BITS;

  private enum State {
    SIZE,
    ITEM_END,
    NAME_START,
    NAME,
    NAME_END,
    VALUE_START,
    VALUE,
    QUOTED,
    ESCAPED,
    SIZE_LF,
    DATA,
    DATA_CR,
    DATA_LF,
    TRAILER_START,
    TRAILER_NAME,
    TRAILER_VALUE,
    TRAILER_LF,
    LAST_LF,
    COMPLETE
  }

  private State state = State.SIZE;
  private long remaining;
  private int lineBytes;

  @Override
  public void read(Input input, Pieces pieces) throws RejectedException {
    while (state != State.COMPLETE && !input.isEmpty() && !pieces.isFull()) {
      if (state == State.DATA) {
        remaining -= pieces.add(input, remaining);
        if (remaining == 0) state = State.DATA_CR;
      } else {
        state = next(input.bytes[input.at++]);
      }
    }
  }

  private State next(byte b) throws RejectedException {
    if (++lineBytes > LINE_BYTES) throw malformed();
    return switch (state) {
      case SIZE -> size(b);
      case ITEM_END -> itemEnd(b);
      case NAME_START -> isBlank(b) ? state : token(b, State.NAME);
      case NAME -> HeadParser.isTokenByte(b) ? state : nameEnd(b);
      case NAME_END -> nameEnd(b);
      case VALUE_START -> valueStart(b);
      case VALUE -> HeadParser.isTokenByte(b) ? state : itemEnd(b);
      case QUOTED -> b == '"' ? State.ITEM_END : text(b, b == '\\' ? State.ESCAPED : state);
      case ESCAPED -> text(b, State.QUOTED);
      case SIZE_LF -> lineEnd(b, remaining > 0 ? State.DATA : State.TRAILER_START);
      case DATA_CR -> expected(b, '\r', State.DATA_LF);
      case DATA_LF -> lineEnd(b, State.SIZE);
      case TRAILER_START -> b == '\r' ? State.LAST_LF : token(b, State.TRAILER_NAME);
      case TRAILER_NAME -> b == ':' ? State.TRAILER_VALUE : token(b, state);
      case TRAILER_VALUE -> b == '\r' ? State.TRAILER_LF : text(b, state);
      case TRAILER_LF -> expected(b, '\n', State.TRAILER_START);
      case LAST_LF -> expected(b, '\n', State.COMPLETE);
      case DATA, COMPLETE -> throw new IllegalStateException(state.name());
    };
  }

  private State size(byte b) throws RejectedException {
    int digit = Character.digit(b, 16);
    if (digit >= 0 && remaining <= MAX_CHUNK_BYTES) {
      remaining = remaining << HEX_DIGIT_BITS | digit;
      return State.SIZE;
    }
    if (lineBytes == 1) throw malformed();
    return itemEnd(b);
  }

  /** The state after the size or an extension: another extension follows, or the line ends. */
  private static State itemEnd(byte b) throws RejectedException {
    if (isBlank(b)) return State.ITEM_END;
    return b == ';' ? State.NAME_START : expected(b, '\r', State.SIZE_LF);
  }

  private static State nameEnd(byte b) throws RejectedException {
    if (isBlank(b)) return State.NAME_END;
    return b == '=' ? State.VALUE_START : itemEnd(b);
  }

  private static State valueStart(byte b) throws RejectedException {
    if (isBlank(b)) return State.VALUE_START;
    return b == '"' ? State.QUOTED : token(b, State.VALUE);
  }

  private State lineEnd(byte b, State next) throws RejectedException {
    lineBytes = 0;
    return expected(b, '\n', next);
  }

  private static boolean isBlank(byte b) {
    return b == ' ' || b == '\t';
  }

  private static State token(byte b, State next) throws RejectedException {
    if (!HeadParser.isTokenByte(b)) throw malformed();
    return next;
  }

  /** Accepts all bytes but control characters. */
  private static State text(byte b, State next) throws RejectedException {
    if (b >= 0 && b != '\t' && Character.isISOControl(b)) throw malformed();
    return next;
  }

  private static State expected(byte b, char expected, State next) throws RejectedException {
    if (b != expected) throw malformed();
    return next;
  }

  private static RejectedException malformed() {
    return new RejectedException(400, "the body's chunks are malformed, or their lines too long");
  }

  @Override
  public boolean isComplete() {
    return state == State.COMPLETE;
  }
}
