package io.gramme.redis.command;

import io.gramme.core.model.Blob;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The options of a scan. It returns everything at once, so its cursor and {@code COUNT} have no
 * effect.
 *
 * @param type the required reply of {@code TYPE}; empty for all types
 */
public record ScanOptions(Glob pattern, Optional<String> type) {

  private static final Pattern CURSOR = Pattern.compile("[-+]?[0-9]{1,20}");

  /** Checks that a word is a cursor. */
  public static void requireCursor(Command command, int index) throws CommandException {
    if (!CURSOR.matcher(command.text(index)).matches()) throw CommandException.of("invalid cursor");
  }

  /** Reads the words from an index on. */
  public static ScanOptions parse(Command command, int first, boolean allowsType)
      throws CommandException {
    Blob pattern = Blob.utf8("*");
    Optional<String> type = Optional.empty();
    for (int i = first; i < command.size(); i += 2) {
      String name = command.option(i);
      if (i + 1 == command.size()) throw CommandException.syntax();
      if (name.equals("match")) pattern = command.word(i + 1);
      else if (name.equals("type") && allowsType) type = Optional.of(command.option(i + 1));
      else if (!name.equals("count") || Decimal.parse(command.word(i + 1)) < 1)
        throw CommandException.syntax();
    }
    return new ScanOptions(Glob.of(pattern), type);
  }

  /** The only page of a scan. */
  public static Reply page(List<Reply> found) {
    return new Reply.Array(List.of(Reply.text("0"), new Reply.Array(found)));
  }
}
