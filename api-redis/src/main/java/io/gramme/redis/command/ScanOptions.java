package io.gramme.redis.command;

import io.gramme.core.model.Blob;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The options of a scan. That of a hash or set returns everything at once, so its cursor and {@code
 * COUNT} have no effect.
 *
 * @param type the required reply of {@code TYPE}; empty for all types
 * @param count 1 without {@code COUNT}
 */
public record ScanOptions(Glob pattern, Optional<String> type, long count) {

  private static final Pattern CURSOR = Pattern.compile("[-+]?[0-9]{1,20}");

  /** Reads a cursor. A number that no scan returns lies behind the last key. */
  public static long requireCursor(Command command, int index) throws CommandException {
    if (!CURSOR.matcher(command.text(index)).matches()) throw CommandException.of("invalid cursor");
    BigInteger number = new BigInteger(command.text(index));
    return number.signum() < 0 || number.bitLength() >= Long.SIZE
        ? Long.MAX_VALUE
        : number.longValue();
  }

  /** Reads the words from an index on. */
  public static ScanOptions parse(Command command, int first, boolean allowsType)
      throws CommandException {
    Blob pattern = Blob.utf8("*");
    Optional<String> type = Optional.empty();
    long count = 1;
    for (int i = first; i < command.size(); i += 2) {
      String name = command.option(i);
      if (i + 1 == command.size()) throw CommandException.syntax();
      if (name.equals("match")) pattern = command.word(i + 1);
      else if (name.equals("type") && allowsType) type = Optional.of(command.option(i + 1));
      else if (name.equals("count")) count = Decimal.parse(command.word(i + 1));
      else throw CommandException.syntax();
      if (count < 1) throw CommandException.syntax();
    }
    return new ScanOptions(Glob.of(pattern), type, count);
  }

  /** The only page of a scan. */
  public static Reply page(List<Reply> found) {
    return page(0, found);
  }

  /** A page, and the cursor of the next one. */
  public static Reply page(long cursor, List<Reply> found) {
    return new Reply.Array(List.of(Reply.text(Long.toString(cursor)), new Reply.Array(found)));
  }
}
