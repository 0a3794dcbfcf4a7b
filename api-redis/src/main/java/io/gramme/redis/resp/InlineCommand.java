package io.gramme.redis.resp;

import com.google.common.base.Ascii;
import io.gramme.core.model.Blob;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A command as a line of text, as health checks and people send it. Quotes work as in Redis.
 *
 * <p>A web page can make a browser send any lines to the port, but only after a request line of
 * HTTP or a binary header. Neither is a command, so the connection ends before them.
 */
final class InlineCommand {
  /** The budget for requests does not count this size. */
  static final int MAX_BYTES = 16 << 10;

  private static final Pattern TEXT =
      Pattern.compile("[ \\t]*+[A-Za-z][\\w.]*+(?:[ \\t][\\t -\\xff]*+)?+\\r?");
  private static final Pattern HTTP =
      Pattern.compile("\\S++ [/*h]\\S*+ HTTP/\\S++\\r?|CONNECT .*", Pattern.DOTALL);
  private static final Pattern WORD =
      Pattern.compile(
          "\\G\\s*+(?=\\S)([^\\s\"']*+)(?:\"((?:\\\\.|[^\"])*+)\"|'((?:\\\\'|[^'])*+)')?+(?!\\S)",
          Pattern.DOTALL);
  private static final Pattern ESCAPE =
      Pattern.compile("\\\\(?:x(\\p{XDigit}{2})|(.))", Pattern.DOTALL);

  private InlineCommand() {}

  static boolean canBeginWith(char first) {
    return first == ' ' || first == '\t' || Ascii.isLowerCase(Ascii.toLowerCase(first));
  }

  /** The command in a line with one character for each byte; empty if it has none. */
  static Optional<Command> parse(String line) {
    if (!TEXT.matcher(line).matches() || HTTP.matcher(line).matches()) return Optional.empty();
    List<Blob> words = new ArrayList<>();
    int end = 0;
    for (Matcher word = WORD.matcher(line); word.find(); end = word.end())
      words.add(Blob.wrap((word.group(1) + quoted(word)).getBytes(StandardCharsets.ISO_8859_1)));
    return line.substring(end).isBlank() ? Optional.of(new Command(words)) : Optional.empty();
  }

  private static String quoted(Matcher word) {
    if (word.start(3) >= 0) return word.group(3).replace("\\'", "'");
    return word.start(2) < 0
        ? ""
        : ESCAPE.matcher(word.group(2)).replaceAll(it -> Matcher.quoteReplacement(unescaped(it)));
  }

  private static String unescaped(MatchResult escape) {
    if (escape.start(1) >= 0) return Character.toString(HexFormat.fromHexDigits(escape.group(1)));
    int letter = "nrtba".indexOf(escape.group(2));
    return letter < 0 ? escape.group(2) : "\n\r\t\b\7".substring(letter, letter + 1);
  }
}
