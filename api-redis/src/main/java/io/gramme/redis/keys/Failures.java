package io.gramme.redis.keys;

import io.gramme.api.keys.RefusalText;
import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.resp.Reply;
import io.gramme.request.coordination.Refusal;
import java.util.List;

/** The errors that say whether a command may have taken effect. */
public final class Failures {

  private static final String TRY_AGAIN = "TRYAGAIN ";
  private static final String UNKNOWN = "ERR outcome unknown: ";

  /** A command for one key takes effect at most once, perhaps later. */
  public static final Reply.Failure OUTCOME_UNKNOWN =
      unknown("the command may have been applied; read the key before you retry");

  /** The budget for requests or responses has no room. */
  public static final Reply.Failure NO_MEMORY =
      tryAgain(
          "overloaded: the memory for requests and responses is full (gramme.http.bytes-in-flight-limit)");

  private Failures() {}

  /** The error for a command that has changed nothing, and can succeed later. */
  public static Reply.Failure tryAgain(String sentence) {
    return new Reply.Failure(TRY_AGAIN + sentence);
  }

  /** The error for a command that may have taken effect, in whole or in part. */
  public static Reply.Failure unknown(String sentence) {
    return new Reply.Failure(UNKNOWN + sentence);
  }

  /** Whether a reply reports a state of the ring, and no fault of the command. */
  public static boolean isUnavailable(Reply reply) {
    return reply instanceof Reply.Failure it && (it.text().startsWith(TRY_AGAIN) || isUnknown(it));
  }

  /** Whether the replies of a task with this number of commands are one error for all. */
  static boolean isForAll(List<Reply> replies, int commands) {
    return replies.size() < commands
        || isUnavailable(replies.get(0))
        || replies.get(0).refusal().isPresent();
  }

  static boolean isUnknown(Reply.Failure failure) {
    return failure.text().startsWith(UNKNOWN);
  }

  static Reply.Failure ofRead(Refusal why) {
    return tryAgain(
        why.mayBeApplied()
            ? "too few replicas have responded in time"
            : new RefusalText(why).sentence());
  }

  static Reply.Failure ofWrite(Refusal why) {
    if (why instanceof Refusal.ObjectTooLarge it)
      return Reply.refused(
          Reason.LIMIT,
          "a value, and the reply of a write, have at most " + it.limitBytes() + " bytes");
    if (why instanceof Refusal.ExceedsIndex it) return Reply.refused(Reason.LIMIT, it.sentence());
    if (why instanceof Refusal.FailedOnDisk)
      return unknown("the disk of a replica is full or fails; read the key before you retry");
    return why.mayBeApplied() ? OUTCOME_UNKNOWN : ofRead(why);
  }
}
