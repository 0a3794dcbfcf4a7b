package io.gramme.core.quorum;

import static io.gramme.core.quorum.Tally.Status.OUT_OF_REACH;
import static io.gramme.core.quorum.Tally.Status.PENDING;
import static io.gramme.core.quorum.Tally.Status.REACHED;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.CoreRule;
import io.gramme.core.quorum.Tally.Group;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.core.quorum.Tally.Shortfall;
import io.gramme.core.quorum.Tally.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

@CoreRule
class TallyProperties {

  private static final int SLOTS = 3;
  private static final List<Group> TOGETHER = Group.ofAll(SLOTS);

  enum Reply {
    FAILS,
    AGREES,
    AGREES_DURABLY
  }

  /** An answer for a slot, from its primary or from its fallback. */
  record Answer(int slot, boolean isPrimary, Reply reply) {}

  /** The first answer of each node. A failed primary may still answer successfully. */
  private record FirstAnswers(Map<Integer, Reply> primaries, Map<Integer, Reply> fallbacks) {

    static FirstAnswers nothing() {
      return new FirstAnswers(new HashMap<>(), new HashMap<>());
    }

    FirstAnswers with(Answer answer) {
      FirstAnswers more = new FirstAnswers(new HashMap<>(primaries), new HashMap<>(fallbacks));
      if (!answer.isPrimary()) more.fallbacks.putIfAbsent(answer.slot(), answer.reply());
      else if (primaries.get(answer.slot()) == Reply.FAILS)
        more.primaries.put(answer.slot(), answer.reply());
      else more.primaries.putIfAbsent(answer.slot(), answer.reply());
      return more;
    }

    boolean isTaken(int slot) {
      return agrees(primaries.get(slot)) || agrees(fallbacks.get(slot));
    }

    boolean isDurable(int slot) {
      return primaries.get(slot) == Reply.AGREES_DURABLY
          || fallbacks.get(slot) == Reply.AGREES_DURABLY;
    }

    private static boolean agrees(Reply reply) {
      return reply == Reply.AGREES || reply == Reply.AGREES_DURABLY;
    }
  }

  @Property
  void equalsSlowDefinitionAfterEachAnswer(
      @ForAll("needs") List<Need> needs,
      @ForAll("fallbacks") Set<Integer> fallbacks,
      @ForAll("answers") List<Answer> answers) {
    agreesWithTheSlowDefinition(needs, TOGETHER, fallbacks, answers);
  }

  @Property
  void equalsSlowDefinitionInEachGroup(
      @ForAll("needs") List<Need> needs,
      @ForAll("groups") List<Group> groups,
      @ForAll("fallbacks") Set<Integer> fallbacks,
      @ForAll("answers") List<Answer> answers) {
    agreesWithTheSlowDefinition(needs, groups, fallbacks, answers);
  }

  private static void agreesWithTheSlowDefinition(
      List<Need> needs, List<Group> groups, Set<Integer> fallbacks, List<Answer> answers) {
    Tally tally = tally(needs, groups, fallbacks);
    FirstAnswers first = FirstAnswers.nothing();
    assertThat(tally.status()).isEqualTo(slowStatus(needs, groups, fallbacks, first));
    for (Answer answer : answers) {
      tally = after(tally, fallbacks, first, answer);
      if (wasAsked(fallbacks, answer)) first = first.with(answer);
      assertThat(tally.status()).isEqualTo(slowStatus(needs, groups, fallbacks, first));
    }
  }

  @Property
  void isReachedExactlyWhenEachGroupIsReached(
      @ForAll("needs") List<Need> needs, @ForAll("answers") List<Answer> answers) {
    List<Group> joint = List.of(group(0, 1), group(1, 2));
    Status first = statusOf(needs, List.of(group(0, 1)), answers);
    Status second = statusOf(needs, List.of(group(1, 2)), answers);
    Status both = statusOf(needs, joint, answers);
    assertThat(both == REACHED).isEqualTo(first == REACHED && second == REACHED);
    assertThat(both == OUT_OF_REACH).isEqualTo(first == OUT_OF_REACH || second == OUT_OF_REACH);
  }

  private static Status statusOf(List<Need> needs, List<Group> groups, List<Answer> answers) {
    Tally tally = tally(needs, groups, Set.of());
    for (Answer answer : answers) tally = after(tally, Set.of(), FirstAnswers.nothing(), answer);
    return tally.status();
  }

  @Property
  void staysReachedAfterMoreAnswers(
      @ForAll("needs") List<Need> needs,
      @ForAll("groups") List<Group> groups,
      @ForAll("fallbacks") Set<Integer> fallbacks,
      @ForAll("answers") List<Answer> answers) {
    Tally tally = tally(needs, groups, fallbacks);
    FirstAnswers first = FirstAnswers.nothing();
    for (Answer answer : answers) {
      Status before = tally.status();
      tally = after(tally, fallbacks, first, answer);
      if (wasAsked(fallbacks, answer)) first = first.with(answer);
      if (before == REACHED) assertThat(tally.status()).isEqualTo(REACHED);
    }
  }

  @Property
  void reportsShortfallAndUnreachableQuorum(
      @ForAll("needs") List<Need> needs, @ForAll("answers") List<Answer> answers) {
    Tally tally = tally(needs, TOGETHER, Set.of());
    for (Answer answer : answers) tally = after(tally, Set.of(), FirstAnswers.nothing(), answer);
    assertThat(tally.shortfall().isPresent()).isEqualTo(tally.status() != REACHED);
    assertThat(tally.outOfReach().isPresent()).isEqualTo(tally.status() == OUT_OF_REACH);
    for (Optional<Shortfall> named : List.of(tally.shortfall(), tally.outOfReach())) {
      named.ifPresent(it -> {
        assertThat(it.got()).isLessThan(it.required());
        assertThat(needs).contains(new Need(it.requirement(), it.required()));
      });
    }
  }

  @Property
  void countsRepeatedAnswerOfPrimaryOnce(@ForAll("answers") List<Answer> answers) {
    Tally often = tally(List.of(), TOGETHER, Set.of());
    Tally once = often;
    for (Answer answer : answers) {
      if (!answer.isPrimary()) continue;
      once = after(once, Set.of(), FirstAnswers.nothing(), answer);
      often = after(often, Set.of(), FirstAnswers.nothing(), answer);
      often = after(often, Set.of(), FirstAnswers.nothing(), answer);
    }
    assertThat(often).isEqualTo(once);
  }

  @Example
  void reportsReachedAndReachableCounts() {
    Tally tally = Tally.of(List.of(new Need(Requirement.W, 3)), 3).agree(0, false).fail(1);
    assertThat(tally.shortfall()).contains(new Shortfall(Requirement.W, 1, 3));
    assertThat(tally.outOfReach()).contains(new Shortfall(Requirement.W, 2, 3));
  }

  @Example
  void doesNotCountFallbackAsPrimary() {
    Tally tally = Tally.of(List.of(new Need(Requirement.PW, 2)), 3).agree(0, true).fail(2);
    assertThat(tally.askFallback(2).fallbackAgrees(2, true).status()).isEqualTo(PENDING);
    assertThat(tally.agree(1, false).status()).isEqualTo(REACHED);
    assertThat(tally.fail(1).status()).isEqualTo(OUT_OF_REACH);
  }

  /** Otherwise three answers in two slots would count as three replicas. */
  @Example
  void countsLatePrimaryAndItsFallbackAsOneSlot() {
    Tally tally =
        Tally.of(List.of(new Need(Requirement.W, 3)), 3)
            .agree(0, false)
            .askFallback(1)
            .fallbackAgrees(1, false)
            .agree(1, false);
    assertThat(tally.shortfall()).contains(new Shortfall(Requirement.W, 2, 3));
  }

  @Example
  void staysPendingWhileFallbackMayAnswer() {
    Tally tally = Tally.of(List.of(new Need(Requirement.W, 1)), 1).fail(0);
    assertThat(tally.status()).isEqualTo(OUT_OF_REACH);
    assertThat(tally.askFallback(0).status()).isEqualTo(PENDING);
    assertThat(tally.askFallback(0).fallbackAgrees(0, false).status()).isEqualTo(REACHED);
    assertThat(tally.askFallback(0).fallbackFails(0).status()).isEqualTo(OUT_OF_REACH);
  }

  /** A majority of the old replicas is not a majority of the new ones. */
  @Example
  void requiresQuorumsOfOldAndNewReplicas() {
    Tally tally =
        Tally.of(List.of(new Need(Requirement.W, 2)), 4, List.of(group(0, 1, 2), group(1, 2, 3)));
    assertThat(tally.agree(1, false).agree(2, false).status()).isEqualTo(REACHED);
    assertThat(tally.agree(0, false).agree(1, false).status()).isEqualTo(PENDING);
    assertThat(tally.agree(0, false).agree(1, false).shortfall())
        .contains(new Shortfall(Requirement.W, 1, 2));
    assertThat(tally.agree(0, false).agree(3, false).agree(1, false).status()).isEqualTo(REACHED);
    assertThat(tally.agree(0, false).agree(1, false).fail(2).fail(3).status())
        .isEqualTo(OUT_OF_REACH);
  }

  /**
   * While a ring grows from one node to three, or shrinks to one, ALL means all replicas of each
   * group.
   */
  @Example
  void requiresWholeGroupWhenQuorumExceedsIt() {
    List<Group> growing = List.of(group(0), group(0, 1, 2));
    Tally all = Tally.of(List.of(new Need(Requirement.W, 3)), 3, growing);
    assertThat(all.agree(0, false).status()).isEqualTo(PENDING);
    assertThat(all.agree(0, false).agree(1, false).agree(2, false).status()).isEqualTo(REACHED);
    Tally more = Tally.of(List.of(new Need(Requirement.W, 4)), 3, growing);
    assertThat(more.outOfReach()).contains(new Shortfall(Requirement.W, 3, 4));
    Tally two = Tally.of(List.of(new Need(Requirement.W, 2)), 1);
    assertThat(two.outOfReach()).contains(new Shortfall(Requirement.W, 1, 2));
  }

  private static Group group(Integer... slots) {
    return new Group(List.of(slots));
  }

  private static Tally tally(List<Need> needs, List<Group> groups, Set<Integer> fallbacks) {
    Tally tally = Tally.of(needs, SLOTS, groups);
    for (int slot : fallbacks) tally = tally.askFallback(slot);
    return tally;
  }

  private static boolean wasAsked(Set<Integer> fallbacks, Answer answer) {
    return answer.isPrimary() || fallbacks.contains(answer.slot());
  }

  private static Tally after(
      Tally tally, Set<Integer> fallbacks, FirstAnswers first, Answer answer) {
    boolean isDurable = answer.reply() == Reply.AGREES_DURABLY;
    int slot = answer.slot();
    if (answer.isPrimary())
      return answer.reply() == Reply.FAILS ? tally.fail(slot) : tally.agree(slot, isDurable);
    if (!fallbacks.contains(slot) || first.fallbacks().containsKey(slot)) return tally;
    return answer.reply() == Reply.FAILS
        ? tally.fallbackFails(slot)
        : tally.fallbackAgrees(slot, isDurable);
  }

  /** Tries all possible outstanding answers. */
  private static Status slowStatus(
      List<Need> needs, List<Group> groups, Set<Integer> fallbacks, FirstAnswers first) {
    List<Boolean> endings =
        endings(fallbacks, first).map(ending -> meets(needs, groups, ending)).distinct().toList();
    if (endings.size() == 2) return PENDING;
    return endings.get(0) ? REACHED : OUT_OF_REACH;
  }

  private static Stream<FirstAnswers> endings(Set<Integer> fallbacks, FirstAnswers first) {
    Optional<Answer> missing =
        Stream.concat(
                IntStream.range(0, SLOTS)
                    .filter(slot -> !first.primaries().containsKey(slot))
                    .mapToObj(slot -> new Answer(slot, true, Reply.FAILS)),
                fallbacks.stream()
                    .filter(slot -> !first.fallbacks().containsKey(slot))
                    .map(slot -> new Answer(slot, false, Reply.FAILS)))
            .findFirst();
    if (missing.isEmpty()) return Stream.of(first);
    Answer next = missing.get();
    return Stream.of(Reply.values())
        .flatMap(reply ->
            endings(fallbacks, first.with(new Answer(next.slot(), next.isPrimary(), reply))));
  }

  private static boolean meets(List<Need> needs, List<Group> groups, FirstAnswers ending) {
    int largest = groups.stream().mapToInt(Group::size).max().orElseThrow();
    return groups.stream()
        .allMatch(group ->
            needs.stream()
                .allMatch(need -> {
                  int required =
                      group.size() < largest
                          ? Math.min(group.size(), need.required())
                          : need.required();
                  return count(need.requirement(), group, ending) >= required;
                }));
  }

  private static long count(Requirement requirement, Group group, FirstAnswers ending) {
    return group.slots().stream()
        .filter(slot ->
            switch (requirement) {
              case R, W, NODE_CONFIRMS -> ending.isTaken(slot);
              case PR, PW -> FirstAnswers.agrees(ending.primaries().get(slot));
              case DW -> ending.isDurable(slot);
            })
        .count();
  }

  @Provide
  Arbitrary<List<Need>> needs() {
    return Combinators.combine(
            Arbitraries.of(Requirement.values()), Arbitraries.integers().between(0, 4))
        .as(Need::new)
        .list()
        .ofMaxSize(3);
  }

  @Provide
  Arbitrary<Set<Integer>> fallbacks() {
    return Arbitraries.integers().between(0, SLOTS - 1).set().ofMaxSize(2);
  }

  /** One or two groups. A slot may be in none, one or both. */
  @Provide
  Arbitrary<List<Group>> groups() {
    return Arbitraries.integers()
        .between(0, SLOTS - 1)
        .set()
        .ofMinSize(1)
        .map(slots -> new Group(List.copyOf(slots)))
        .list()
        .ofMinSize(1)
        .ofMaxSize(2);
  }

  /** Up to twelve answers, also contradictory ones and answers of fallbacks that were not asked. */
  @Provide
  Arbitrary<List<Answer>> answers() {
    return Combinators.combine(
            Arbitraries.integers().between(0, SLOTS - 1),
            Arbitraries.of(true, false),
            Arbitraries.of(Reply.values()))
        .as(Answer::new)
        .list()
        .ofMaxSize(12);
  }
}
