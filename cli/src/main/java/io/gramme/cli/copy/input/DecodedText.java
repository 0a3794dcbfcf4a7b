package io.gramme.cli.copy.input;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.util.List;
import java.util.Optional;

/** The characters of a file, without its byte order mark. It names the line of an invalid byte. */
final class DecodedText extends Reader {

  static final String BYTE_ORDER_MARK = "\uFEFF";

  private static final int BUFFER_SIZE = 1 << 15;

  /** The mark of UTF-32LE begins with that of UTF-16LE. */
  private static final List<Charset> MARKED =
      List.of(UTF_8, Charset.forName("UTF-32LE"), Charset.forName("UTF-32BE"), UTF_16LE, UTF_16BE);

  private final InputFile file;
  private final InputStream in;
  private final CharsetDecoder decoder;
  private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_SIZE).limit(0);
  private final CharBuffer characters = CharBuffer.allocate(BUFFER_SIZE).limit(0);
  private final LineCount lines = new LineCount();
  private boolean isAtEnd;

  /**
   * @param given the encoding that applies without a byte order mark
   */
  DecodedText(InputFile file, InputStream in, Optional<Charset> given) throws IOException {
    this.file = file;
    this.in = in;
    readBytes();
    decoder = skipMark().or(() -> given).orElseGet(this::unmarkedEncoding).newDecoder();
  }

  private Optional<Charset> skipMark() {
    for (Charset encoding : MARKED) {
      ByteBuffer mark = encoding.encode(BYTE_ORDER_MARK);
      if (bytes.limit() >= mark.limit() && bytes.slice(0, mark.limit()).equals(mark)) {
        bytes.position(mark.limit());
        return Optional.of(encoding);
      }
    }
    return Optional.empty();
  }

  /** In UTF-16, each separator, quote and line end has a zero byte. */
  private Charset unmarkedEncoding() {
    int end = bytes.limit();
    for (int i = 0; i < end; i++) {
      byte b = bytes.get(i);
      if (b == 0) return !hasWideLineEnds(i % 2) ? UTF_8 : i % 2 == 0 ? UTF_16BE : UTF_16LE;
      if (b == '\n' || b == '\r') end = Math.min(end, i + 2);
    }
    return UTF_8;
  }

  /**
   * Whether most line feeds have a zero byte. A text in UTF-8 can have a NUL too.
   *
   * @param zero the place of that byte in a character, 0 or 1
   */
  private boolean hasWideLineEnds(int zero) {
    int wide = 0;
    int all = 0;
    for (int i = 0; i < bytes.limit(); i++) {
      if (bytes.get(i) != '\n') continue;
      all++;
      if (i % 2 != zero && (i ^ 1) < bytes.limit() && bytes.get(i ^ 1) == 0) wide++;
    }
    return all == 0 || 2 * wide > all;
  }

  @Override
  public int read(char[] target, int from, int length) throws IOException {
    if (!characters.hasRemaining()) decode();
    if (!characters.hasRemaining()) return -1;
    int count = Math.min(length, characters.remaining());
    characters.get(target, from, count);
    return count;
  }

  private void decode() throws IOException {
    characters.clear();
    CoderResult result = decoder.decode(bytes, characters, isAtEnd);
    while (result.isUnderflow() && characters.position() == 0 && !isAtEnd) {
      readBytes();
      result = decoder.decode(bytes, characters, isAtEnd);
    }
    lines.add(characters.array(), characters.flip().limit());
    if (result.isError()) throw new InvalidFileException(file, lines.line(), invalidByte());
  }

  private void readBytes() throws IOException {
    bytes.compact();
    int count = in.readNBytes(bytes.array(), bytes.position(), bytes.remaining());
    isAtEnd = count < bytes.remaining();
    bytes.position(bytes.position() + count).flip();
  }

  private String invalidByte() {
    return "the byte 0x%02X is not %s. Name the encoding of the file%s."
        .formatted(
            bytes.get(bytes.position()),
            decoder.charset().name(),
            decoder.charset().equals(UTF_8)
                ? ", for example --encoding windows-1252 for Excel in Western Europe and America"
                : " with --encoding");
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
