package io.gramme.soak.check;

import static io.gramme.soak.check.SmallHistory.delete;
import static io.gramme.soak.check.SmallHistory.of;
import static io.gramme.soak.check.SmallHistory.put;
import static io.gramme.soak.check.SmallHistory.values;
import static io.gramme.soak.check.Violation.Type.LOST;
import static io.gramme.soak.check.Violation.Type.OLDER_WRITE_WINS;
import static io.gramme.soak.check.Violation.Type.RETURNED;
import static io.gramme.soak.check.Violation.Type.SEVERAL_WINNERS;
import static io.gramme.soak.history.Key.Kind.LAST_WRITE_WINS;
import static io.gramme.soak.history.Outcome.FAILED;
import static io.gramme.soak.history.Outcome.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LastWriteRulesTest {

  @Test
  void findsUndoneOverwrite() {
    assertThat(
            of(LAST_WRITE_WINS)
                .acknowledged(put("old"), put("new", "old"))
                .audit(values("old"))
                .violations())
        .containsExactly(RETURNED);
  }

  @Test
  void acceptsEitherOfTwoConcurrentWrites() {
    assertThat(of(LAST_WRITE_WINS).acknowledged(put("a"), put("b")).audit(values("a")).violations())
        .isEmpty();
    assertThat(of(LAST_WRITE_WINS).acknowledged(put("a"), put("b")).audit(values("b")).violations())
        .isEmpty();
  }

  @Test
  void findsAcknowledgedWriteThatWinsOverALaterOne() {
    assertThat(
            of(LAST_WRITE_WINS)
                .acknowledged(put("a"))
                .after(100)
                .at(2)
                .acknowledged(put("b"))
                .audit(values("a"))
                .violations())
        .containsExactly(OLDER_WRITE_WINS);
  }

  @Test
  void findsFailedWriteThatWinsOverTheNextAtItsNode() {
    assertThat(
            of(LAST_WRITE_WINS)
                .write(FAILED, put("a"))
                .acknowledged(put("b"))
                .audit(values("a"))
                .violations())
        .containsExactly(OLDER_WRITE_WINS);
  }

  @Test
  void acceptsFailedWriteAtAnotherNodeOnlyWithinClockTolerance() {
    assertThat(
            of(LAST_WRITE_WINS)
                .write(FAILED, put("a"))
                .after(1_900)
                .at(2)
                .acknowledged(put("b"))
                .audit(values("a"))
                .violations())
        .isEmpty();
    assertThat(
            of(LAST_WRITE_WINS)
                .write(FAILED, put("a"))
                .after(2_100)
                .at(2)
                .acknowledged(put("b"))
                .audit(values("a"))
                .violations())
        .containsExactly(OLDER_WRITE_WINS);
  }

  @Test
  void acceptsUnansweredWriteThatWinsLate() {
    assertThat(
            of(LAST_WRITE_WINS)
                .write(UNKNOWN, put("a"))
                .after(9_000)
                .acknowledged(put("b"))
                .audit(values("a"))
                .violations())
        .isEmpty();
  }

  @Test
  void findsAbsentKeyWithoutDelete() {
    assertThat(of(LAST_WRITE_WINS).acknowledged(put("a")).audit(values()).violations())
        .containsExactly(LOST);
  }

  @Test
  void findsDeleteThatWinsOverALaterWrite() {
    assertThat(
            of(LAST_WRITE_WINS)
                .acknowledged(put("a"), delete("a"))
                .after(100)
                .acknowledged(put("b"))
                .audit(values())
                .violations())
        .containsExactly(LOST);
  }

  @Test
  void acceptsDeleteThatDiscardsAValueWithoutReadingIt() {
    assertThat(
            of(LAST_WRITE_WINS)
                .acknowledged(put("a"), put("b"), delete("a"))
                .audit(values())
                .violations())
        .isEmpty();
  }

  @Test
  void findsSiblings() {
    assertThat(
            of(LAST_WRITE_WINS)
                .acknowledged(put("a"), put("b"))
                .read(values("a", "b"))
                .violations())
        .containsExactly(SEVERAL_WINNERS);
  }
}
