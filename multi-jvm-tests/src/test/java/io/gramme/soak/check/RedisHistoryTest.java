package io.gramme.soak.check;

import static io.gramme.soak.check.IncrementRulesTest.judge;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.soak.check.Violation.Type;
import io.gramme.soak.history.Entry;
import io.gramme.soak.history.Exchange;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Outcome;
import io.gramme.soak.history.RedisCommand;
import io.gramme.soak.history.RedisCommand.Verb;
import io.gramme.soak.history.Span;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RedisHistoryTest {

  private static final Key KEY = new Key(Key.Kind.CONSISTENT, 3, Key.Quorum.STRICT, "r0");
  private static final RedisCommand GET = RedisCommand.of(Verb.GET);
  private static final RedisCommand INCR = RedisCommand.of(Verb.INCR);
  private static final RedisCommand DEL = RedisCommand.of(Verb.DEL);
  private static final RedisCommand EXPIRE = new RedisCommand(Verb.EXPIRE, 0, 1_000);

  @Test
  void acceptsConcurrentCommandsInAnyOrder() {
    assertThat(judge(done(0, INCR, 101), done(0, set(100), 1), done(0, DEL, 0), done(9, GET, 101)))
        .isEmpty();
  }

  @Test
  void acceptsUnknownBatchThatTakesEffectLateOrNever() {
    for (long last : List.of(0, 101))
      assertThat(judge(lost(0, set(100)), lost(0, INCR), done(9, GET, 0), done(99, GET, last)))
          .isEmpty();
  }

  @Test
  void findsAcknowledgedBatchThatIsAppliedTwice() {
    assertFinds(done(0, INCR, 1), done(0, INCR, 2), done(9, GET, 4));
  }

  @Test
  void findsUnknownBatchThatIsAppliedTwice() {
    assertFinds(lost(0, INCR), lost(0, INCR), done(9, GET, 4));
    assertFinds(lost(0, set(100)), done(9, DEL, 1), done(19, GET, 100));
  }

  @Test
  void findsRejectedCommandThatTakesEffect() {
    assertFinds(request(0, Outcome.REJECTED, INCR, 0), done(9, GET, 1));
  }

  @Test
  void findsLostWrite() {
    assertFinds(done(0, set(100), 1), done(9, set(200), 1), done(19, GET, 100));
  }

  @Test
  void findsExtensionThatUndoesALogout() {
    assertFinds(done(0, set(100), 1), done(9, EXPIRE, 1), done(9, DEL, 1), done(19, GET, 100));
  }

  @Test
  void findsValueThatEndsEarlyOrLate() {
    assertFinds(done(0, set(100), 1), done(9, EXPIRE, 1), done(500, GET, 0));
    assertFinds(
        done(0, set(100), 1), done(9, EXPIRE, 1), done(19, INCR, 101), done(2_000, GET, 101));
  }

  @Test
  void findsTwoHoldersOfALock() {
    assertFinds(done(0, lock(100), 1), done(9, lock(200), 1));
  }

  @Test
  void acceptsOnlyRefusedReleaseOfAnExpiredLockThatAnotherClientHolds() {
    Entry first = done(0, lock(100), 1);
    Entry second = done(2_000, lock(200), 1);
    RedisCommand release = new RedisCommand(Verb.UNLOCK, 100, 0);
    assertThat(judge(first, second, done(2_009, release, 0))).isEmpty();
    assertFinds(first, second, done(2_009, release, 1));
  }

  @Test
  void findsInvalidReply() {
    assertThat(judge(request(0, Outcome.INVALID, GET, 0))).containsExactly(Type.INVALID_RESPONSE);
  }

  /** A correct history with enough changes of each kind, and an audit. */
  static List<Entry> complete() {
    List<Entry> entries = new ArrayList<>();
    RedisCommand release = new RedisCommand(Verb.UNLOCK, 1, 0);
    for (int i = 0; i < Verdict.MIN_REDIS_CHANGES; i++)
      for (RedisCommand command : List.of(lock(1), release, INCR, set(1), EXPIRE, DEL))
        entries.add(done(entries.size() * 9, command, 1));
    entries.add(done(entries.size() * 9, GET, 0));
    return entries;
  }

  private static void assertFinds(Entry... entries) {
    assertThat(judge(entries)).containsExactly(Type.NOT_LINEARIZABLE);
  }

  private static RedisCommand set(long value) {
    return new RedisCommand(Verb.SET, value, 0);
  }

  private static RedisCommand lock(long token) {
    return new RedisCommand(Verb.LOCK, token, 1_000);
  }

  private static Entry done(int beginMillis, RedisCommand command, long result) {
    return request(beginMillis, Outcome.SUCCEEDED, command, result);
  }

  private static Entry lost(int beginMillis, RedisCommand command) {
    return request(beginMillis, Outcome.UNKNOWN, command, 0);
  }

  /** A request of five milliseconds. */
  private static Entry request(
      int beginMillis, Outcome outcome, RedisCommand command, long result) {
    Span span = new Span(beginMillis * 1_000L, (beginMillis + 5) * 1_000L);
    return new Entry.RedisRequest(KEY, new Exchange(1, span, outcome, ""), command, result);
  }
}
