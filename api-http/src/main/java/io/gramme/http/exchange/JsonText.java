package io.gramme.http.exchange;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;

/**
 * The characters of a JSON document from a client.
 *
 * @param characters the text, without a byte order mark
 */
record JsonText(String characters) {

  private static final char BYTE_ORDER_MARK = '\ufeff';
  private static final byte FE = (byte) 0xfe;
  private static final byte FF = (byte) 0xff;

  /**
   * Decodes a body.
   *
   * @throws IllegalArgumentException at the first byte that is not part of a character
   */
  static JsonText decode(byte[] bytes) {
    CharsetDecoder decoder = charsetOf(bytes).newDecoder();
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length);
    boolean isInvalid = decoder.decode(in, out, true).isError();
    out.flip();
    if (out.hasRemaining() && out.get(0) == BYTE_ORDER_MARK) out.get();
    JsonText text = new JsonText(out.toString());
    if (!isInvalid) return text;
    throw text.errorAt(
        text.characters.length(),
        "the body is not %s (byte 0x%02X); encode it as UTF-8"
            .formatted(decoder.charset(), in.get()));
  }

  /**
   * UTF-8, unless a byte order mark or the zeros of the first character show another form of
   * Unicode (RFC 4627, section 3). The shell of Windows saves files as UTF-16.
   */
  private static Charset charsetOf(byte[] bytes) {
    if (bytes.length < 2) return StandardCharsets.UTF_8;
    boolean isLong = bytes.length >= 4;
    if (isLong && bytes[0] == 0 && bytes[1] == 0) return Charset.forName("UTF-32BE");
    if (bytes[0] == 0 || bytes[0] == FE && bytes[1] == FF) return StandardCharsets.UTF_16BE;
    boolean isLittleEndian = bytes[1] == 0 || bytes[0] == FF && bytes[1] == FE;
    if (!isLittleEndian) return StandardCharsets.UTF_8;
    return isLong && bytes[2] == 0 && bytes[3] == 0
        ? Charset.forName("UTF-32LE")
        : StandardCharsets.UTF_16LE;
  }

  /** The error for a place in the text. Lines and columns count from 1, as in editors. */
  IllegalArgumentException errorAt(int index, String cause) {
    String[] lines = characters.substring(0, index).split("\r\n?|\n", -1);
    int line = lines.length;
    int column = lines[line - 1].codePointCount(0, lines[line - 1].length()) + 1;
    return new IllegalArgumentException(
        "invalid JSON at line " + line + ", column " + column + ": " + cause);
  }
}
