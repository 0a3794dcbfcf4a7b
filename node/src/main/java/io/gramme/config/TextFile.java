package io.gramme.config;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gramme.core.model.Blob;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * A text as editors save it: in UTF-8 or UTF-16, with or without a byte order mark, and with any
 * line ends. Its methods throw an {@link IllegalArgumentException} with the name and the cause.
 *
 * @param name the name of the file in error texts
 * @param content its bytes
 */
public record TextFile(String name, Blob content) {

  /** The character that a decoder returns for invalid bytes. */
  public static final char REPLACEMENT = '\uFFFD';

  private static final int MAX_BYTES = 16 << 20;

  /** Reads a file of at most 16 MiB. */
  public static TextFile read(Path file) {
    return new TextFile(file.toString(), Blob.wrap(bytesOf(file, MAX_BYTES)));
  }

  /** Reads the bytes of any file that an operator has named. */
  public static byte[] bytesOf(Path file, int maxBytes) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(maxBytes + 1);
      if (bytes.length > maxBytes)
        throw new IllegalArgumentException(file + " has more than " + maxBytes + " bytes");
      return bytes;
    } catch (IOException e) {
      throw new IllegalArgumentException(file + " cannot be read: " + cause(file, e), e);
    }
  }

  /** Why an access to a file has failed. Java's text for the usual causes is only the path. */
  public static String cause(Path file, IOException failure) {
    if (failure instanceof NoSuchFileException)
      return "no such file or directory"
          + new TypedPath(file).mistake().map(it -> "; " + it).orElse("");
    if (failure instanceof AccessDeniedException) return "permission denied";
    return failure instanceof FileSystemException named && named.getReason() != null
        ? named.getReason()
        : failure.getMessage();
  }

  /** Whether the text is in UTF-16. */
  public boolean isUtf16() {
    return !encoding().equals(UTF_8);
  }

  /** Without a byte order mark, the zero byte of the first character shows UTF-16. */
  private Charset encoding() {
    byte[] bytes = content.bytes();
    if (bytes.length < 2) return UTF_8;
    char first = ByteBuffer.wrap(bytes).getChar();
    if (first == 0xFEFF || bytes[0] == 0) return UTF_16BE;
    return first == 0xFFFE || bytes[1] == 0 ? UTF_16LE : UTF_8;
  }

  /** The text with {@code \n} as line end. It rejects all bytes that are no text. */
  public String text() {
    try {
      return normal(encoding().newDecoder().decode(ByteBuffer.wrap(content.bytes())).toString());
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException(name + " is not UTF-8; save it as UTF-8", e);
    }
  }

  /**
   * The same with {@link #REPLACEMENT} for invalid bytes, which are harmless in a comment. The
   * caller must reject this character everywhere else.
   */
  public String textWithReplacements() {
    return normal(new String(content.bytes(), encoding()));
  }

  /** Files that were joined have a byte order mark at the beginning of each part. */
  private String normal(String text) {
    if (text.indexOf(0) >= 0)
      throw new IllegalArgumentException(name + " is not a text in UTF-8; save it as UTF-8");
    return text.replaceAll("\r\n?", "\n").replaceAll("(?m)^\uFEFF+", "");
  }

  /** Keeps secrets out of logs. */
  @Override
  public String toString() {
    return name;
  }
}
