package io.gramme.request.coordination;

import io.gramme.core.causality.Token;
import io.gramme.core.model.NodeId;
import java.util.List;

/**
 * What the result of a read must satisfy.
 *
 * @param holders fallbacks that may still store a version of the token as a hint that no primary
 *     has
 * @param reapableBeforeMillis time since 1970 before which a version may have been reaped
 */
public record AwaitedToken(Token token, List<NodeId> holders, long reapableBeforeMillis) {

  /** Every result satisfies it. */
  public static final AwaitedToken NONE = new AwaitedToken(Token.NONE, List.of(), Long.MIN_VALUE);

  public AwaitedToken {
    holders = List.copyOf(holders);
  }

  public boolean isNone() {
    return token.isEmpty();
  }

  /** Whether only the holders' word is missing before a version can count as reaped. */
  public boolean needsHolders() {
    return !holders.isEmpty() && token.beginsBefore(reapableBeforeMillis);
  }

  /** The same after each holder has reported that it stores no hint for the key. */
  public AwaitedToken withoutHolders() {
    return new AwaitedToken(token, List.of(), reapableBeforeMillis);
  }

  /** Whether versions that no primary stores may have been reaped. */
  public boolean mayBeReaped(Token missing) {
    return holders.isEmpty() && missing.isBefore(reapableBeforeMillis);
  }
}
