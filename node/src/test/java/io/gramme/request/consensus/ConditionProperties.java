package io.gramme.request.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.VersionVector;
import java.util.List;
import java.util.stream.LongStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.LongRange;

class ConditionProperties {

  @Provide
  Arbitrary<Condition> conditions() {
    Arbitrary<List<Long>> revisions = Arbitraries.longs().between(0, 4).list().ofMaxSize(3);
    return Arbitraries.oneOf(
        Arbitraries.of(Condition.NONE, Condition.HAS_VALUE, Condition.HAS_NO_VALUE),
        revisions.map(Condition::revisionIn),
        revisions.map(Condition::revisionNotIn),
        Arbitraries.longs().between(0, 4).map(Condition::unmodifiedSince));
  }

  @Property(tries = 300)
  void conjunctionHoldsExactlyWhenAllPartsHold(
      @ForAll("conditions") Condition one,
      @ForAll("conditions") Condition two,
      @ForAll("conditions") Condition three,
      @ForAll @LongRange(max = 5) long millis) {
    for (long revision = 0; revision <= 5; revision++) {
      assertThat(one.and(two).and(three).holds(revision, millis))
          .isEqualTo(
              one.holds(revision, millis)
                  && two.holds(revision, millis)
                  && three.holds(revision, millis));
    }
  }

  @Property(tries = 300)
  void namesOneRevisionExactlyWhenOneValueSatisfiesIt(
      @ForAll("conditions") Condition one, @ForAll("conditions") Condition two) {
    Condition both = one.and(two);
    List<Long> revisions = satisfying(both);
    assertThat(both.namesOneRevision())
        .isEqualTo(revisions.size() == 1 && revisions.get(0) != Condition.NO_VALUE);
  }

  @Example
  void noTagNamesKeyWithoutValue() {
    assertThat(satisfying(Condition.revisionIn(List.of(0L, 2L)))).containsExactly(2L);
    assertThat(satisfying(Condition.revisionNotIn(List.of(0L, 2L))))
        .contains(0L)
        .doesNotContain(2L);
  }

  @Example
  void dateConcernsOnlyValues() {
    Condition since = Condition.unmodifiedSince(7);
    assertThat(since.holds(1, 7)).isTrue();
    assertThat(since.holds(1, 8)).isFalse();
    assertThat(since.holds(Condition.NO_VALUE, 8)).isTrue();
  }

  @Example
  void contextNamesItsRevision() {
    VersionVector ordinary = VersionVector.EMPTY.with(new Dot(7, 2), HybridTime.ZERO);
    assertThat(satisfying(Condition.of(new Context(Ballots.context(2), ""), Condition.NONE)))
        .containsExactly(2L);
    assertThat(satisfying(Condition.of(new Context(ordinary, ""), Condition.NONE))).isEmpty();
    for (Condition ifEmpty : List.of(Condition.NONE, Condition.HAS_NO_VALUE))
      assertThat(Condition.of(Context.NONE, ifEmpty)).isEqualTo(ifEmpty);
  }

  private static List<Long> satisfying(Condition condition) {
    return LongStream.range(0, 8).filter(it -> condition.holds(it, 0)).boxed().toList();
  }
}
