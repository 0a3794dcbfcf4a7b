package io.gramme.cli.terminal;

import io.gramme.config.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Finds texts in which Java has replaced bytes: in arguments, variables and input of the terminal.
 * Different keys or passwords would become the same.
 *
 * @param encoding the encoding in which Java has read them
 * @param commandLine the file with the bytes of the arguments; some systems have none
 */
public record ArgumentText(String encoding, Path commandLine) {

  public static final ArgumentText OF_THIS_PROCESS =
      new ArgumentText(
          System.getProperty("sun.jnu.encoding", "UTF-8"), Path.of("/proc/self/cmdline"));

  /** The reason against the first argument with replaced bytes; empty if there is none. */
  public Optional<String> objection(List<String> arguments) {
    for (int i = 0; i < arguments.size(); i++) {
      Optional<String> objection = objection("argument " + (i + 1), arguments.get(i));
      if (objection.isPresent() && !isTyped(arguments.get(i)))
        return Optional.of(
            objection.get() + ". For other bytes, use --encoded in names and @FILE as value");
    }
    return Optional.empty();
  }

  /**
   * The reason against a text; empty if it has no replaced bytes.
   *
   * @param name its name in the reason
   */
  public Optional<String> objection(String name, String text) {
    if (text.indexOf(TextFile.REPLACEMENT) < 0) return Optional.empty();
    return Optional.of(
        encoding.equals("UTF-8")
            ? name + " is not UTF-8; set the terminal or the script to UTF-8"
            : "%s is not %s, the encoding of the locale; set LC_ALL to a locale with UTF-8 that locale -a lists"
                .formatted(name, encoding));
  }

  /** An argument can contain the replacement character itself. */
  private boolean isTyped(String argument) {
    try {
      String bytes = Files.readString(commandLine, StandardCharsets.ISO_8859_1);
      String wanted =
          new String(argument.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
      return bytes.contains('\0' + wanted + '\0');
    } catch (IOException e) {
      return false;
    }
  }
}
