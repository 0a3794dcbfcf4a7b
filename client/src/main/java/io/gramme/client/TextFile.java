package io.gramme.client;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** Reads texts as editors save them: in UTF-8 or UTF-16, with or without a byte order mark. */
final class TextFile {

  private TextFile() {}

  /** The text of a file whose comments can have any encoding. */
  static String withReplacements(Path file) throws IOException {
    byte[] bytes = bytes(file);
    return new String(bytes, encoding(bytes));
  }

  /** The lines that are not blank. It rejects all bytes that are no text. */
  static List<String> lines(Path file) throws IOException {
    byte[] bytes = bytes(file);
    try {
      String text = encoding(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      if (text.indexOf(0) >= 0) throw new CharacterCodingException();
      return text.replaceFirst("^\uFEFF+", "").lines().filter(line -> !line.isBlank()).toList();
    } catch (CharacterCodingException e) {
      throw new IOException(file + " is not UTF-8; save it as UTF-8", e);
    }
  }

  private static byte[] bytes(Path file) throws IOException {
    try {
      return Files.readAllBytes(file);
    } catch (NoSuchFileException e) {
      throw new IOException("there is no file " + file, e);
    } catch (IOException e) {
      throw new IOException(file + " cannot be read: " + e, e);
    }
  }

  /** Without a byte order mark, the zero byte of the first character shows UTF-16. */
  private static Charset encoding(byte[] bytes) {
    if (bytes.length < 2) return UTF_8;
    char first = ByteBuffer.wrap(bytes).getChar();
    if (first == 0xFEFF || bytes[0] == 0) return UTF_16BE;
    return first == 0xFFFE || bytes[1] == 0 ? UTF_16LE : UTF_8;
  }
}
