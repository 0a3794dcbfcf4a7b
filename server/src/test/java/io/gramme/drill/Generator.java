package io.gramme.drill;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Chooses steps. It prefers pairs that have not occurred, and puts a reaping between some. */
final class Generator implements Plan {

  private static final int NUMBERS = 100;
  private static final int STEPS_PER_REAPING = 4;
  private static final int STEPS_PER_CONTINUATION = 4;
  private static final int STEPS_PER_CHANGE_OF_SITE = 8;

  /** A step before a start needs a stop before it, so a stopped member is rare otherwise. */
  private static final int STEPS_PER_STOP = 12;

  private final Random random;
  private final Coverage coverage;
  private final List<Kind> kinds;
  private final int steps;
  private Optional<Step> afterReaping = Optional.empty();

  Generator(long seed, Coverage coverage, List<Kind> kinds, int steps) {
    this.random = Dice.of(~seed);
    this.coverage = coverage;
    this.kinds = kinds;
    this.steps = steps;
  }

  /** The pairs that it does not prefer any more. */
  Coverage coverage() {
    return coverage;
  }

  @Override
  public Optional<Step> next(World world, List<Step> done) {
    if (done.size() >= steps) return Optional.empty();
    Optional<Step> waiting = afterReaping;
    afterReaping = Optional.empty();
    if (waiting.isPresent()) return waiting;
    // Each world begins with a backup.
    Step last = done.isEmpty() ? Run.FIRST_BACKUP : done.get(done.size() - 1);
    Ring ring = world.site(last.site()).ring.orElseThrow();
    boolean changesSite = world.rings().size() > 1 && oneIn(STEPS_PER_CHANGE_OF_SITE);
    if (changesSite) ring = world.otherThan(ring.site).ring.orElseThrow();
    List<Step> unfinished = unfinished(world, ring);
    boolean continues = !unfinished.isEmpty() && oneIn(STEPS_PER_CONTINUATION);
    Step step =
        continues ? Dice.one(random, unfinished) : step(choose(last.kind(), ring), ring, done);
    ring = world.site(step.site()).ring.orElseThrow();
    boolean mayReap = ring.isWhole() && last.kind() != Kind.REAP && step.kind() != Kind.REAP;
    if (!mayReap || !oneIn(STEPS_PER_REAPING)) return Optional.of(step);
    afterReaping = Optional.of(step);
    return Optional.of(step(Kind.REAP, ring, done));
  }

  /** The steps that take up what earlier ones have left for later. */
  private List<Step> unfinished(World world, Ring here) {
    List<Step> steps = new ArrayList<>();
    for (Ring ring : world.rings()) {
      String site = ring.site.name;
      int number = random.nextInt(NUMBERS);
      if (world.exports.isUnfinished()) steps.add(new Step(Kind.EXPORT, "all", site, number));
      if (world.imports.isUnfinished()) steps.add(new Step(Kind.IMPORT, "protect", site, number));
      if (ring == here && DiskSteps.hasRestoredDisk(ring))
        steps.add(new Step(Kind.OLD_DISK, "latest", site, number));
    }
    steps.removeIf(step -> !kinds.contains(step.kind()));
    return steps;
  }

  private Kind choose(Kind last, Ring ring) {
    List<Kind> possible = kinds.stream().filter(kind -> kind.isPossibleAt(ring)).toList();
    List<Kind> novel = possible.stream().filter(kind -> coverage.isOpen(last, kind)).toList();
    boolean lacksStarts =
        kinds.stream()
            .anyMatch(
                kind -> coverage.isOpen(kind, Kind.START) || coverage.isOpen(Kind.START, kind));
    if (ring.isWhole() && lacksStarts && oneIn(novel.isEmpty() ? 2 : STEPS_PER_STOP))
      return Kind.STOP;
    if (!novel.isEmpty()) return Dice.one(random, novel);
    List<Kind> leading = possible.stream().filter(kind -> leadsOn(kind, ring)).toList();
    return Dice.one(random, leading.isEmpty() ? possible : leading);
  }

  /** Whether a kind begins an open pair that can follow now. */
  private boolean leadsOn(Kind first, Ring ring) {
    return kinds.stream()
        .filter(second -> second != Kind.START || !ring.isWhole())
        .anyMatch(second -> coverage.isOpen(first, second));
  }

  /** Takes a variant that this run has used least. */
  private Step step(Kind kind, Ring ring, List<Step> done) {
    String variant =
        Dice.some(random, kind.variants.size(), kind.variants).stream()
            .min(Comparator.comparingLong(it -> uses(kind, it, done)))
            .orElseThrow();
    return new Step(kind, variant, ring.site.name, random.nextInt(NUMBERS));
  }

  private static long uses(Kind kind, String variant, List<Step> done) {
    return done.stream().filter(it -> it.kind() == kind && it.variant().equals(variant)).count();
  }

  private boolean oneIn(int count) {
    return random.nextInt(count) == 0;
  }
}
