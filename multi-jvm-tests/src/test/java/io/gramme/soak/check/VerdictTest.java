package io.gramme.soak.check;

import static io.gramme.soak.check.SmallHistory.delete;
import static io.gramme.soak.check.SmallHistory.put;
import static io.gramme.soak.check.SmallHistory.values;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.gramme.soak.history.Condition;
import io.gramme.soak.history.Entry;
import io.gramme.soak.history.HistoryFile;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Outcome;
import io.gramme.soak.history.Proposal;
import io.gramme.soak.history.RedisCommand.Verb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VerdictTest {

  private final List<Entry> history = complete();

  @Test
  void passesCompleteHistoryWithoutViolation() {
    assertThat(new Verdict(history).hasPassed()).isTrue();
    assertThat(new Verdict(history).summary())
        .contains(
            "requests      102 succeeded",
            "token reads   20 succeeded",
            "consistent    reads: 1 succeeded",
            "consistent    writes: 21 succeeded, 1 conflict",
            "queries       1 succeeded",
            "pages         20 succeeded",
            "feeds         1 consumers, 20 events, 1 new beginnings, 1 comparisons of a key",
            "violations    none")
        .endsWith("verdict       passed");
  }

  @Test
  void failsWithTheEvidenceOfAViolation() {
    history.addAll(other().acknowledged(put("a"), delete("a")).audit(values("a")).entries());
    assertThat(new Verdict(history).summary())
        .contains(
            "  RETURNED cart (SIBLINGS, n_val 1, SLOPPY): n1 returns [a] at 0.002-0.003 s;"
                + " the delete of [a] (n1, 0.001-0.002 s, SUCCEEDED) had read a")
        .endsWith("verdict       FAILED");
  }

  @Test
  void failsWhenTheRunWasInterrupted() {
    history.removeIf(Entry.End.class::isInstance);
    assertFailsOnlyFor("the history has no end");
  }

  @Test
  void failsWhenTheRingDidNotHeal() {
    history.set(history.size() - 1, new Entry.End(0, "the ring did not heal"));
    assertFailsOnlyFor("the ring did not heal");
  }

  @Test
  void failsWhenKeysHaveNoAudit() {
    history.removeIf(Entry.Audit.class::isInstance);
    assertFailsOnlyFor("7 keys have no audit");
  }

  @Test
  void failsWhenMostRequestsFailed() {
    SmallHistory failures = other();
    for (int i = 0; i < 103; i++) failures.write(Outcome.FAILED, put("v" + i));
    history.addAll(failures.audit(values()).entries());
    assertFailsOnlyFor("fewer than half of the requests succeeded");
  }

  @Test
  void failsWhenAKindOfKeyHasNoWrites() {
    history.removeIf(it -> it instanceof Entry.Write write && write.key().kind() == Key.Kind.MAP);
    assertFailsOnlyFor("fewer than 20 writes were acknowledged for: map");
  }

  @Test
  void failsWhenNoQueryHasResults() {
    history.removeIf(Entry.Query.class::isInstance);
    assertFailsOnlyFor("no query returned a result");
  }

  @Test
  void failsWhenConsistentKeysHaveNoAudit() {
    history.removeIf(Entry.ConsistentAudit.class::isInstance);
    assertFailsOnlyFor("1 keys have no audit");
  }

  @Test
  void failsWhenTooFewConsistentWritesSucceededOutsideTheAudits() {
    history.removeIf(it -> it instanceof Entry.ConsistentWrite write && write.revision() == 2);
    assertFailsOnlyFor("fewer than 20 consistent writes were acknowledged during faults");
  }

  @Test
  void failsWhenTooFewIncrementsSucceeded() {
    history.removeIf(it -> it instanceof Entry.Increment increment && increment.number() > 9);
    assertFailsOnlyFor("fewer than 50 increments were acknowledged");
  }

  @Test
  void failsWhenNoRedisCommandOfAKindChangedAKey() {
    history.removeIf(it -> it instanceof Entry.RedisRequest r && r.command().verb() == Verb.INCR);
    assertFailsOnlyFor("fewer than 2 Redis commands changed a key: INCR");
  }

  @Test
  void failsWhenRedisKeyHasNoAudit() {
    history.removeIf(it -> it instanceof Entry.RedisRequest r && r.command().verb() == Verb.GET);
    assertFailsOnlyFor("1 keys have no audit");
  }

  @Test
  void failsWhenTooFewSessionsEnded() {
    history.removeIf(it -> it instanceof Entry.SessionStep step && step.key().name().equals("s0"));
    assertFailsOnlyFor("fewer than 5 sessions were renewed and ended");
  }

  @Test
  void failsWhenSessionsHaveNoAudit() {
    history.removeIf(it -> it instanceof Entry.SessionStep step && step.isAbsent());
    assertFailsOnlyFor("5 keys have no audit");
  }

  @Test
  void failsWhenNoReadHasAToken() {
    history.removeIf(Entry.TokenRead.class::isInstance);
    assertFailsOnlyFor("fewer than 20 reads with a token succeeded");
  }

  @Test
  void failsWhenFeedsHaveTooFewEvents() {
    history.removeIf(Entry.Page.class::isInstance);
    assertFailsOnlyFor("feeds returned fewer than 20 events");
  }

  @Test
  void failsWhenAMirrorHasNoAudit() {
    history.removeIf(Entry.MirrorAudit.class::isInstance);
    assertFailsOnlyFor("1 mirrors have no audit");
  }

  @Test
  void fileReturnsEntryOfAnEarlierVersion(@TempDir Path folder) throws IOException {
    String line =
        """
        {"entry":"write","key":{"kind":"SIBLINGS","replicas":1,"quorum":"SLOPPY","name":"cart"},\
        "exchange":{"node":1,"span":{"beginMicros":1,"endMicros":1000},"outcome":"SUCCEEDED",\
        "error":""},"change":{"action":"PUT","value":"a","amount":0,"replaced":[]}}
        """;
    assertThat(HistoryFile.read(Files.writeString(folder.resolve("history"), line)))
        .isEqualTo(other().acknowledged(put("a")).entries());
  }

  @Test
  void fileReturnsEveryKindOfEntry(@TempDir Path folder) throws IOException {
    history.addAll(other().acknowledged(put("b", "a")).read(values("b")).lostDisk().entries());
    try (HistoryFile file = new HistoryFile(folder.resolve("history"))) {
      history.forEach(file::append);
    }
    assertThat(HistoryFile.read(folder.resolve("history"))).isEqualTo(history);
  }

  @Test
  void fileNamesTheLineThatIsNoEntry(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("history"), "{\"entry\":\"read\"}\n");
    assertThatIOException()
        .isThrownBy(() -> HistoryFile.read(file))
        .withMessageContaining("line 1");
  }

  private void assertFailsOnlyFor(String gap) {
    Verdict verdict = new Verdict(history);
    assertThat(verdict.violations()).isEmpty();
    assertThat(verdict.gaps()).containsExactly(gap);
    assertThat(verdict.hasPassed()).isFalse();
  }

  private static SmallHistory other() {
    return new SmallHistory(Key.Kind.SIBLINGS, 1, Key.Quorum.SLOPPY);
  }

  private static List<Entry> complete() {
    List<Entry> entries = new ArrayList<>(List.of(new Entry.Start(1, "noon")));
    for (Key.Kind kind : Key.Kind.ORDINARY) {
      SmallHistory key = SmallHistory.of(kind);
      for (int i = 0; i < Verdict.MIN_WRITES; i++) key.acknowledged(delete());
      entries.addAll(key.audit(values()).entries());
    }
    SmallHistory queried = new SmallHistory(Key.Kind.LAST_WRITE_WINS, 1, Key.Quorum.STRICT);
    queried.beginning(Map.of()).acknowledged(put("a")).query("a");
    for (int i = 0; i < Verdict.MIN_EVENTS; i++) queried.event(values("a"));
    queried.beginning(Map.of("cart", values("a")));
    entries.addAll(queried.audit(values("a")).mirrorAudit(values("a")).entries());
    SmallHistory followed = new SmallHistory(Key.Kind.SIBLINGS, 3, Key.Quorum.ONE);
    followed.acknowledged(put("a")).keepToken();
    for (int i = 0; i < Verdict.MIN_TOKEN_READS; i++) followed.readAfter(values("a"));
    entries.addAll(followed.audit(values("a")).entries());
    entries.addAll(consistent().entries());
    for (int i = 1; i <= Verdict.MIN_INCREMENTS; i++) entries.add(IncrementRulesTest.counted(i, i));
    for (int i = 0; i < Verdict.MIN_SESSIONS; i++)
      entries.addAll(SessionRulesTest.ended(Key.Kind.CONSISTENT, "s" + i).entries);
    entries.addAll(RedisHistoryTest.complete());
    entries.add(new Entry.End(0, ""));
    return entries;
  }

  private static SmallHistory consistent() {
    SmallHistory key = SmallHistory.of(Key.Kind.CONSISTENT);
    for (int i = 1; i <= Verdict.MIN_WRITES; i++)
      key.stored(Proposal.put("v" + i, Condition.NONE), i);
    key.write(Outcome.CONFLICT, Proposal.delete(new Condition(Condition.Header.CONTEXT, 1)));
    return key.audit(
        List.of(1), it -> it.found("v20", 20).stored(Proposal.put("last", Condition.NONE), 21));
  }
}
