package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.client.FakeNode.Answer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** All attempts of a write that may have an effect send the same time and name. */
class WriteIdentityTest {

  private static final Context READ = new Context("read");
  private static final Answer TIMED_OUT = Answer.of(503, "request timed out\n");
  private static final Answer TOO_EARLY =
      Answer.error(503, "not_ready").with("X-Gramme-Write-Time", "42");
  private static final String DATE = "Tue, 14 Nov 2023 22:13:20 GMT";
  private static final long DATE_MICROS = 1_700_000_000_000_000L;

  @AutoClose private final FakeNode node = FakeNode.start();
  @AutoClose private final GrammeClient client = node.connect();
  private final Bucket<String> notes = client.bucket("notes", Codec.text());
  private final List<List<String>> sent = new CopyOnWriteArrayList<>();

  @Test
  void repeatsIdentityAfterUncertainFailure() {
    put(TIMED_OUT, FakeNode.DONE);
    assertThat(sent.get(0)).endsWith("first");
    assertThat(sent.get(1)).containsExactly(sent.get(0).get(0), sent.get(0).get(1), "repeat");
  }

  @Test
  void repeatsIdentityWhenReusedConnectionEnds() {
    notes.get("opens the connection");
    put(FakeNode.CUT, FakeNode.DONE);
    assertThat(sent.get(1)).containsExactly(sent.get(0).get(0), sent.get(0).get(1), "repeat");
  }

  @Test
  void repeatsIdentityAfterStoreHasFailed() {
    put(Answer.error(503, "overloaded"), FakeNode.DONE);
    assertThat(sent.get(1)).containsExactly(sent.get(0).get(0), sent.get(0).get(1), "repeat");
  }

  @Test
  void repeatsIdentityAfterDiskError() {
    put(Answer.error(503, "disk_error"), FakeNode.DONE);
    assertThat(sent.get(1)).containsExactly(sent.get(0).get(0), sent.get(0).get(1), "repeat");
  }

  @Test
  void sendsIncrementAnewAfterOverloadWhenNodeRejectsItsRepeat() {
    Answer rejected = Answer.of(400, "not repeated\n").with("X-Gramme-Reason", "not_repeated");
    node.answering(asked -> {
      sent.add(List.of(node.headers.getFirst("X-Gramme-Write").split(" ")));
      if (sent.size() == 1) return Answer.error(503, "overloaded");
      return sent.get(sent.size() - 1).contains("repeat") ? rejected : FakeNode.DONE;
    });
    client.counter(BucketName.of("pages").inType("counters"), "start").increment(1);
    assertThat(sent.get(sent.size() - 1)).endsWith("first").doesNotContain(sent.get(0).get(1));
  }

  @Test
  void raisesTimeOfStoredWriteOnceAlsoAfterCorrection() {
    Answer lost = FakeNode.DONE.with("X-Gramme-Write-Time", "77");
    put(TOO_EARLY, lost, TIMED_OUT, lost);
    List<String> raised = List.of("77", sent.get(0).get(1), "raised");
    assertThat(sent).hasSize(4).endsWith(raised, raised);
  }

  @Test
  void beginsAnewAfterNodeWasNotReady() {
    put(Answer.error(503, "not_ready"), FakeNode.DONE);
    assertThat(sent.get(1)).endsWith("first").doesNotContain(sent.get(0).get(1));
  }

  @Test
  void usesTimeThatNodeRequiresForAllFurtherAttempts() {
    put(TOO_EARLY, TIMED_OUT, FakeNode.DONE);
    assertThat(sent.get(1)).containsExactly("42", sent.get(0).get(1), "corrected");
    assertThat(sent.get(2)).containsExactly("42", sent.get(0).get(1), "repeat");
  }

  @Test
  void keepsTimeOnceAnAttemptMayHaveAnEffect() {
    put(TIMED_OUT, TOO_EARLY, FakeNode.DONE);
    assertThat(sent.get(2)).isEqualTo(sent.get(1)).startsWith(sent.get(0).get(0));
  }

  @Test
  void movesClockOnlyAsFarAsDateContradictsIt() {
    AtomicLong machine = new AtomicLong(DATE_MICROS + 400_000);
    RingClock clock = new RingClock(machine::get);
    clock.onResponse(DATE, 0);
    assertThat(clock.next()).isEqualTo(DATE_MICROS + 400_000);
    machine.addAndGet(3_600_000_000L);
    clock.onResponse(DATE, 5_000);
    assertThat(clock.next()).isEqualTo(DATE_MICROS + 1_000_005);
  }

  @Test
  void givesEachWriteALaterTimeWhileClockStandsStill() {
    RingClock clock = new RingClock(() -> 0);
    clock.onResponse(DATE, 0);
    clock.onResponse("yesterday", 0);
    assertThat(List.of(clock.next(), clock.next())).containsExactly(DATE_MICROS, DATE_MICROS + 1);
  }

  private void put(Answer... turns) {
    node.answering(asked -> {
      sent.add(List.of(node.headers.getFirst("X-Gramme-Write").split(" ")));
      return turns[sent.size() - 1];
    });
    notes.put("monday", "bread", READ);
    assertThat(sent).hasSize(turns.length);
  }
}
