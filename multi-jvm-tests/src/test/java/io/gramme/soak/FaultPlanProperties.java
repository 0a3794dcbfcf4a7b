package io.gramme.soak;

import static io.gramme.soak.history.FaultKind.JOIN;
import static io.gramme.soak.history.FaultKind.LEAVE;
import static io.gramme.soak.history.FaultKind.LOST_DISK;
import static io.gramme.soak.history.FaultKind.REPLACEMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.soak.FaultPlan.Round;
import io.gramme.soak.FaultPlan.Step;
import io.gramme.soak.history.FaultKind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class FaultPlanProperties {

  @Property(tries = 50)
  void seedGivesTheSameFaultsAgain(@ForAll long seed) {
    assertThat(rounds(seed, 6)).isEqualTo(rounds(seed, 6)).isNotEqualTo(rounds(seed + 1, 6));
  }

  @Property(tries = 50)
  void firstRoundsContainEveryKindOfFault(@ForAll long seed) {
    assertThat(rounds(seed, FaultPlan.ROUNDS_OF_ALL_KINDS))
        .flatMap(Round::steps)
        .map(Step::kind)
        .containsAll(EnumSet.complementOf(EnumSet.of(FaultKind.GARBLED_LOG)));
  }

  @Property(tries = 50)
  void firstRoundsTakeThePowerOfOneOfSeveralAndOfAll(@ForAll long seed) {
    List<String> extents = new ArrayList<>();
    for (Round round : rounds(seed, FaultPlan.ROUNDS_OF_ALL_KINDS))
      for (Step step : round.steps()) {
        if (step.kind() != FaultKind.POWER_LOSS) continue;
        if (step.nodes().equals(round.members())) extents.add("all");
        else extents.add(step.nodes().size() == 1 ? "one" : "several");
      }
    assertThat(extents).containsExactlyInAnyOrder("one", "several", "all");
  }

  @Property(tries = 50)
  void onlyAHealedRingLosesADiskOrChanges(@ForAll long seed) {
    for (Round round : rounds(seed, 12))
      assertThat(round.steps().stream().skip(1).map(Step::kind))
          .doesNotContain(LOST_DISK, LEAVE, JOIN, REPLACEMENT);
  }

  @Property(tries = 50)
  void ringStaysLargerThanAReplicaSet(@ForAll long seed) {
    for (Round round : rounds(seed, 12))
      assertThat(round.members()).hasSizeGreaterThan(Buckets.REPLICAS);
  }

  private static List<Round> rounds(long seed, int count) {
    return Stream.generate(new FaultPlan(seed)::nextRound).limit(count).toList();
  }
}
