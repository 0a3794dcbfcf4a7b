package io.gramme.request.consensus;

import static io.gramme.request.consensus.RoundFixture.A;
import static io.gramme.request.consensus.RoundFixture.ACCEPTED;
import static io.gramme.request.consensus.RoundFixture.B;
import static io.gramme.request.consensus.RoundFixture.C;
import static io.gramme.request.consensus.RoundFixture.version;
import static io.gramme.request.consensus.RoundFixture.voted;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.core.patch.ChangeKind;
import io.gramme.core.patch.ChangeTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The round of a batch of changes, with a kind that another module could register. */
class ChangeRoundTest {

  /** Appends its bytes and replies with the result. Some words have other effects. */
  private record Append() implements ChangeKind {
    @Override
    public String name() {
      return "append";
    }

    @Override
    public Result apply(Blob bytes, Optional<Value> value, ChangeTime time) {
      if (bytes.text().equals("fail")) throw new IllegalStateException("planted");
      if (bytes.text().equals("delete")) return new Result(Optional.empty(), Blob.EMPTY);
      if (bytes.text().equals("time"))
        return new Result(value, Blob.utf8("" + time.uniqueMicros()));
      String text = value.map(it -> it.data().text()).orElse("") + bytes.text();
      return new Result(Optional.of(Value.text(text)), Blob.utf8(text));
    }
  }

  private static final Vote FOUND = voted(version(3, 3, Value.text("x")));

  private long maxValueBytes = 5;

  @Test
  void repliesToAllChangesAfterOneAcceptedProposal() {
    RoundFixture round = batch(true, "a", "b").attempt(5).vote(FOUND, A, B).vote(ACCEPTED, A);
    assertThat(round.decision()).isEmpty();
    assertThat(replies(round.vote(ACCEPTED, B))).containsExactly("xa", "xab");
    assertThat(round.proposals()).extracting(Version::payload).containsExactly(Value.text("xab"));
  }

  @Test
  void returnsRepliesOfTheRevisionThatLaterAttemptFinds() {
    RoundFixture round = batch(true, "a").attempt(5).vote(FOUND, A, B).timeout();
    round.attempt(7).vote(voted(version(6, 4, Value.text("y"))), B, C).timeout();
    assertThat(round.proposals())
        .extracting(Version::payload)
        .containsExactly(Value.text("xa"), Value.text("ya"));
    round
        .attempt(9)
        .vote(RoundFixture.copied(version(8, 5, Value.text("xa"))), A, C)
        .vote(ACCEPTED, A, C);
    assertThat(replies(round)).containsExactly("xa");
    assertThat(round.proposals().get(2).payload()).isEqualTo(Value.text("xa"));
  }

  @Test
  void leavesAllOutcomesUnknownAfterLaterRevision() {
    RoundFixture round = batch(true, "a", "b").attempt(5).vote(FOUND, A, B).timeout();
    round.attempt(7).vote(voted(version(6, 6, Value.text("y"))), A, B);
    assertThat(round.decision().orElseThrow().ofChange(1)).isEqualTo(Decision.Refused.UNKNOWN);
  }

  @Test
  void proposesNothingWhenValueStays() {
    RoundFixture round = batch(true, "").attempt(5).vote(FOUND, A, B);
    assertThat(replies(round)).containsExactly("x");
    assertThat(round.proposals()).isEmpty();
  }

  @Test
  void skipsChangeThatFailsOrGrowsTooLarge() {
    RoundFixture round =
        batch(true, "fail", "a", "large", "b").attempt(5).vote(FOUND, A, B).vote(ACCEPTED, A, B);
    assertThat(replies(round)).containsExactly("NotReady", "xa", "ObjectTooLarge", "xab");
  }

  @Test
  void rejectsRemainingChangesAfterTooMuchWork() {
    maxValueBytes = 5 << 20;
    Vote large = voted(version(3, 3, Value.text("x".repeat(4 << 20))));
    RoundFixture round =
        batch(true, "a", "b", "c").attempt(5).vote(large, A, B).vote(ACCEPTED, A, B);
    assertThat(replies(round).get(2)).isEqualTo("Overloaded");
    assertThat(round.proposals().get(0).payload())
        .isEqualTo(Value.text("x".repeat(4 << 20) + "ab"));
  }

  @Test
  void proposesTombstoneWhenFunctionDeletes() {
    RoundFixture round = batch(true, "a", "delete").attempt(5).vote(FOUND, A, B);
    assertThat(round.proposals()).extracting(Version::payload).containsExactly(new Tombstone());
  }

  /** No change alters the value. The clocks of the rounds show one millisecond, or earlier ones. */
  @ParameterizedTest
  @ValueSource(longs = {0, 900})
  void givesChangesLaterTimesThanThoseOfEarlierRounds(long lagMillis) {
    List<Long> times = new ArrayList<>();
    Vote found = FOUND;
    for (int ballot = 5; ballot < 8; ballot++) {
      RoundFixture round = batch(true, "time", "time");
      long millis = RoundFixture.WALL_MILLIS - (ballot - 5) * lagMillis;
      var clock = new HybridClock(() -> millis, 10_000);
      round.batch =
          new ChangeBatch(
              round.batch.changes(),
              round.batch.kinds(),
              new ChangeTime(millis, clock),
              9,
              any -> Optional.empty());
      round.attempt(ballot).vote(found, A, B).vote(ACCEPTED, A, B);
      replies(round).subList(0, 2).forEach(it -> times.add(Long.parseLong(it)));
      found = voted(round.proposals().get(0));
    }
    assertThat(times).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void proposesOnlyAfterConfirmation() {
    RoundFixture round = batch(false, "a").attempt(5).vote(FOUND, A, B, C);
    assertThat(round.proposals()).isEmpty();
    assertThat(round.confirm().proposals()).hasSize(1);
  }

  @Test
  void fetchesOmittedValueBeforeItApplies() {
    Vote omitted = new Vote.Promised(Siblings.of(version(3, 3, Value.text(""))), true, 99);
    RoundFixture round = batch(true, "a").attempt(5).vote(omitted, A, B, C);
    assertThat(round.proposals()).isEmpty();
    assertThat(round.attempt(6).last())
        .isInstanceOfSatisfying(
            ConsensusEffect.Prepare.class, it -> assertThat(it.valueBytes()).isEqualTo(99));
  }

  private RoundFixture batch(boolean isConfirmed, String... texts) {
    List<KeyOperation.Change> changes =
        Stream.of(texts).map(it -> KeyOperation.Change.shared("append", Blob.utf8(it))).toList();
    RoundFixture round = new RoundFixture(changes.get(0), isConfirmed);
    round.batch =
        new ChangeBatch(
            changes,
            ChangeKinds.with(List.of(new Append())),
            ChangeTime.at(1),
            maxValueBytes,
            any -> Optional.empty());
    return round;
  }

  private static List<String> replies(RoundFixture round) {
    return ((Decision.OfBatch) round.decision().orElseThrow())
        .decisions().stream()
            .map(each ->
                each instanceof Decision.Changed it
                    ? it.reply().text()
                    : ((Decision.Refused) each).why().getClass().getSimpleName())
            .toList();
  }
}
