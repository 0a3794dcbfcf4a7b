package io.gramme.bench.soak.check;

import static io.gramme.bench.soak.check.SmallHistory.delete;
import static io.gramme.bench.soak.check.SmallHistory.put;
import static io.gramme.bench.soak.check.SmallHistory.values;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.gramme.bench.soak.history.Entry;
import io.gramme.bench.soak.history.HistoryFile;
import io.gramme.bench.soak.history.Key;
import io.gramme.bench.soak.history.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VerdictTest {

  private final List<Entry> history = complete();

  @Test
  void passesCompleteHistoryWithoutViolation() {
    assertThat(new Verdict(history).hasPassed()).isTrue();
    assertThat(new Verdict(history).summary())
        .contains("requests      101 succeeded", "queries       1 succeeded", "violations    none")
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
    assertFailsOnlyFor("6 keys have no audit");
  }

  @Test
  void failsWhenMostRequestsFailed() {
    SmallHistory failures = other();
    for (int i = 0; i < 102; i++) failures.write(Outcome.FAILED, put("v" + i));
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
    for (Key.Kind kind : Key.Kind.values()) {
      SmallHistory key = SmallHistory.of(kind);
      for (int i = 0; i < Verdict.MIN_WRITES; i++) key.acknowledged(delete());
      entries.addAll(key.audit(values()).entries());
    }
    SmallHistory queried = new SmallHistory(Key.Kind.LAST_WRITE_WINS, 1, Key.Quorum.STRICT);
    entries.addAll(queried.acknowledged(put("a")).query("a").audit(values("a")).entries());
    entries.add(new Entry.End(0, ""));
    return entries;
  }
}
