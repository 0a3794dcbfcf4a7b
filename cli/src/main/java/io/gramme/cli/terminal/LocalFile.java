package io.gramme.cli.terminal;

import io.gramme.cluster.access.Secret;
import io.gramme.config.TextFile;
import io.gramme.core.model.Blob;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A file that is named on the command line. All methods throw an {@link IllegalArgumentException}
 * if it cannot be read or written.
 *
 * @param path the path of the file
 */
public record LocalFile(Path path) {

  /**
   * The maximum size. It is above the limit of all nodes, so that the node reports its own limit.
   */
  static final int MAX_BYTES = 64 << 20;

  public static LocalFile of(String name) {
    return new LocalFile(Path.of(name));
  }

  /**
   * Returns the bytes of an argument: of the file for {@code @FILE}, of the input for {@code -}.
   */
  public static byte[] valueOf(String argument, Console console) {
    if (argument.startsWith("@")) return of(argument.substring(1)).bytes();
    if (!argument.equals("-")) return argument.getBytes(StandardCharsets.UTF_8);
    try {
      return console.input(MAX_BYTES);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the secret or password in a file, or in the input for {@code -}: the only line that is
   * not blank. Spaces around it belong to a password, but never to a secret.
   */
  public static String secretIn(String file, Console console) {
    TextFile content =
        file.equals("-")
            ? new TextFile("the input", Blob.wrap(valueOf(file, console)))
            : TextFile.read(Path.of(file));
    List<String> lines = content.text().lines().filter(line -> !line.isBlank()).toList();
    if (lines.size() != 1)
      throw new IllegalArgumentException(
          content.name() + " must have one line with the secret, and has " + lines.size());
    String line = lines.get(0);
    if (Secret.isValid(line.strip())) return line.strip();
    if (line.matches("(?s)\\h.*|.*\\h"))
      console.errorLine(
          "Warning: the line in %s begins or ends with a space, which is part of the password."
              .formatted(content.name()));
    return line;
  }

  byte[] bytes() {
    return TextFile.bytesOf(path, MAX_BYTES);
  }

  public String text() {
    return TextFile.read(path).text();
  }

  public void write(String text) {
    write(text.getBytes(StandardCharsets.UTF_8));
  }

  public void write(byte[] bytes) {
    try {
      Files.write(path, bytes);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          path + " cannot be written: " + TextFile.cause(path, e), e);
    }
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
