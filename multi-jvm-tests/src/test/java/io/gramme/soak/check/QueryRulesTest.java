package io.gramme.soak.check;

import static io.gramme.soak.check.SmallHistory.delete;
import static io.gramme.soak.check.SmallHistory.put;
import static io.gramme.soak.check.SmallHistory.values;
import static io.gramme.soak.check.Violation.Type.INVALID_RESPONSE;
import static io.gramme.soak.check.Violation.Type.LOST;
import static io.gramme.soak.check.Violation.Type.NEVER_WRITTEN;
import static io.gramme.soak.check.Violation.Type.RETURNED;
import static io.gramme.soak.check.Violation.Type.UNORDERED;
import static io.gramme.soak.history.Key.Kind.LAST_WRITE_WINS;
import static io.gramme.soak.history.Key.Kind.SIBLINGS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.soak.history.Key;
import io.gramme.soak.history.Match;
import io.gramme.soak.history.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

class QueryRulesTest {

  @Test
  void acceptsTheEntriesOfAllSiblings() {
    assertThat(strict(SIBLINGS).acknowledged(put("a"), put("b")).query("a", "b").violations())
        .isEmpty();
  }

  @Test
  void reportsMissingEntryOfWriteToPrimaries() {
    assertThat(strict(SIBLINGS).acknowledged(put("a"), put("b")).query("a").violations())
        .containsExactly(LOST);
    assertThat(strict(LAST_WRITE_WINS).acknowledged(put("a")).query().violations())
        .containsExactly(LOST);
  }

  @Test
  void reportsEntryThatWriteToPrimariesHasRemoved() {
    assertThat(strict(SIBLINGS).acknowledged(put("a"), delete("a")).query("a").violations())
        .containsExactly(RETURNED);
    assertThat(
            strict(LAST_WRITE_WINS).acknowledged(put("a"), put("b", "a")).query("a").violations())
        .containsExactly(RETURNED);
  }

  @Test
  void acceptsBothEntriesOrNeitherWhileWriteCanTakeEffect() {
    for (Key.Kind kind : List.of(LAST_WRITE_WINS, SIBLINGS)) {
      SmallHistory key = strict(kind).acknowledged(put("a")).write(Outcome.UNKNOWN, put("b", "a"));
      assertThat(key.query().query("a").query("a", "b").violations()).isEmpty();
    }
  }

  @Test
  void reportsOtherEntriesWhileWriteCanTakeEffect() {
    SmallHistory key =
        strict(SIBLINGS).acknowledged(put("a"), put("b", "a")).write(Outcome.UNKNOWN, put("c"));
    assertThat(key.query("c").query("a", "b").violations()).containsExactly(LOST, RETURNED);
  }

  @Test
  void requiresWriteThroughHintsOnlyAfterAudit() {
    SmallHistory key = SmallHistory.of(SIBLINGS).acknowledged(put("a"));
    assertThat(key.query().violations()).isEmpty();
    assertThat(key.audit(values("a")).query().violations()).containsExactly(LOST);
  }

  @Test
  void requiresAuditedEntryAfterLostDiskUnlessItHadOneReplica() {
    SmallHistory single = new SmallHistory(SIBLINGS, 1, Key.Quorum.STRICT);
    assertThat(missesAfterLostDisk(SmallHistory.of(SIBLINGS))).containsExactly(LOST);
    assertThat(missesAfterLostDisk(single)).isEmpty();
  }

  @Test
  void reportsEntriesThatNoWriteExplains() {
    List<Match> foreign = List.of(new Match("dog:a", "dog"));
    SmallHistory key = SmallHistory.of(SIBLINGS).acknowledged(put("a"));
    assertThat(key.query("b").query(Outcome.SUCCEEDED, foreign).violations())
        .containsExactly(NEVER_WRITTEN, NEVER_WRITTEN);
  }

  @Test
  void reportsResultsOutOfOrderOrTwice() {
    SmallHistory key = strict(SIBLINGS).acknowledged(put("a"), put("b"));
    assertThat(key.query("b", "a").query("a", "b", "b").violations())
        .containsExactly(UNORDERED, UNORDERED);
  }

  @Test
  void acceptsFailureButNoInvalidResponse() {
    SmallHistory key = strict(SIBLINGS).acknowledged(put("a"));
    assertThat(key.query(Outcome.FAILED, List.of()).violations()).isEmpty();
    assertThat(key.query(Outcome.INVALID, List.of()).violations())
        .containsExactly(INVALID_RESPONSE);
  }

  private static List<Violation.Type> missesAfterLostDisk(SmallHistory key) {
    return key.acknowledged(put("a")).audit(values("a")).lostDisk().query().violations();
  }

  private static SmallHistory strict(Key.Kind kind) {
    return new SmallHistory(kind, 3, Key.Quorum.STRICT);
  }
}
