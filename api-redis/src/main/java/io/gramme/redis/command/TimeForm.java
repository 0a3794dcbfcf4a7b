package io.gramme.redis.command;

import io.gramme.core.model.Expiry;
import io.gramme.core.patch.ChangeTime;
import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import java.util.Arrays;
import java.util.Optional;

/** The forms in which a command names an expiry. Their names are the options of {@code SET}. */
enum TimeForm {
  EX(1_000, true),
  PX(1, true),
  EXAT(1_000, false),
  PXAT(1, false);

  /** The end of the year 9999, which dates in HTTP and exports can still express. */
  private static final long LAST_MILLIS = 253_402_300_799_999L;

  private final long unitMillis;
  private final boolean isRelative;

  TimeForm(long unitMillis, boolean isRelative) {
    this.unitMillis = unitMillis;
    this.isRelative = isRelative;
  }

  static Optional<TimeForm> named(String option) {
    return Arrays.stream(values()).filter(it -> it.name().equalsIgnoreCase(option)).findFirst();
  }

  /** The expiry in a word that must be above 0. */
  Expiry.At positive(Command command, int index, KeyState key) throws CommandException {
    if (Decimal.parse(command.word(index)) <= 0) throw invalid(command);
    return any(command, index, key);
  }

  /** The expiry in a word. It can have passed. */
  Expiry.At any(Command command, int index, KeyState key) throws CommandException {
    long amount = Decimal.parse(command.word(index));
    if (amount > LAST_MILLIS / unitMillis) throw tooLate(command);
    if (amount < Long.MIN_VALUE / unitMillis) throw invalid(command);
    long millis = amount * unitMillis;
    ChangeTime time = key.context().time();
    if (!isRelative) millis = time.clock().expiryAt(millis);
    else millis = millis > 0 ? time.after(millis).millis() : time.nowMillis() + millis;
    if (millis > LAST_MILLIS) throw tooLate(command);
    return new Expiry.At(Math.max(1, millis));
  }

  /** An expiry in this form, rounded to the nearest unit. */
  long amountOf(Expiry.At expiry, long nowMillis) {
    return (expiry.millis() - (isRelative ? nowMillis : 0) + unitMillis / 2) / unitMillis;
  }

  private static CommandException invalid(Command command) {
    return CommandException.of("invalid expire time in '" + command.name() + "' command");
  }

  private static CommandException tooLate(Command command) {
    return new CommandException(
        new Reply.Failure(invalid(command).getMessage(), Optional.of(Reason.LIMIT)));
  }
}
