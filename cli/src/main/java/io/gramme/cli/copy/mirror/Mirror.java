package io.gramme.cli.copy.mirror;

import io.gramme.cli.copy.importing.Counts;
import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.service.overview.findings.Names;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Runs rounds: without an end, or until one is complete. Used once. */
final class Mirror {

  /** A run number has the second of its start, so more runs would outrun the clock. */
  private static final Duration ROUND_INTERVAL = Duration.ofSeconds(1);

  private static final Duration SURVEY_INTERVAL = Duration.ofSeconds(10);

  /** The time for which a command with an end retries without progress. */
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  private static final Duration NOTE_INTERVAL = Duration.ofMinutes(1);
  private static final int MIN_NAMES = 2_000;

  private final Link link;
  private final Counts counts;
  private final Console console;
  private final KnownBuckets known = new KnownBuckets();
  private Round.Plan plan = new Round.Plan(true, true, NameBudget.MAX_NAMES);
  private long surveyNanos;
  private long progressNanos = System.nanoTime();
  private OptionalLong shownNanos = OptionalLong.empty();
  private Optional<String> shownVerdict = Optional.empty();

  /**
   * @param counts receives the outcome of each key
   */
  Mirror(Link link, Counts counts) {
    this.link = link;
    this.counts = counts;
    this.console = link.console();
  }

  /**
   * Runs the command.
   *
   * @throws CannotContinueException if the mirror must end
   * @throws StoppedException if a ring is unavailable at the start, or for a command with an end
   */
  void run(boolean isOnce, boolean resynchronizes) {
    register(new Registration(link, resynchronizes));
    warnOfUnselected();
    while (true) {
      long startNanos = System.nanoTime();
      if (isOnce) plan = new Round.Plan(true, true, plan.maxNames());
      Round.Result result = round();
      if (isOnce && result.isComplete()) return;
      if (result.obstacle().isEmpty() || result.hasBacklog()) progressNanos = System.nanoTime();
      else if (isOnce) requirePatience(result.obstacle().get());
      show(result);
      pause(ROUND_INTERVAL.minusNanos(System.nanoTime() - startNanos));
    }
  }

  private void warnOfUnselected() {
    List<String> names =
        link.folder().progress().places().keySet().stream()
            .map(Scope::of)
            .filter(it -> !link.selection().contains(it))
            .map(RingProperties::nameOf)
            .sorted()
            .toList();
    if (!names.isEmpty())
      console.errorLine(
          "Warning: --type and --bucket leave out what this mirror has copied before: "
              + Names.first(names)
              + ".");
  }

  private void register(Registration registration) {
    while (true) {
      try {
        registration.run();
        progressNanos = System.nanoTime();
        return;
      } catch (StoppedException e) {
        if (e.exit() != Exit.UNREACHABLE) throw e;
        requirePatience(e);
        show(e);
        moveOn();
        pause(ROUND_INTERVAL);
      }
    }
  }

  private Round.Result round() {
    if (plan.isFull()) surveyNanos = System.nanoTime();
    Round.Result result;
    boolean hasFailed = false;
    try {
      result = new Round(link, plan, known, counts).run();
    } catch (StoppedException e) {
      hasFailed = true;
      result = new Round.Result(false, true, false, false, Optional.of(e));
    }
    link.folder().lateWrites().endRound();
    boolean moves = hasFailed || link.source().isSilent();
    if (moves) moveOn();
    plan = planAfter(result, moves);
    return result;
  }

  /** A member that responds can be cut off from its ring. */
  private void moveOn() {
    boolean isKnown = link.source().isSilent() || link.target().isSilent();
    for (Site site : List.of(link.source(), link.target()))
      if (site.isSilent() || !isKnown) site.moveOn();
  }

  /**
   * The next member can have missed properties, so a survey follows a move. Rounds shrink after
   * failed copies, or a ring that rejects one request in a thousand would complete none.
   */
  private Round.Plan planAfter(Round.Result result, boolean hasMoved) {
    boolean surveys =
        result.needsSurvey()
            || hasMoved
            || System.nanoTime() - surveyNanos >= SURVEY_INTERVAL.toNanos();
    int names = result.hasFailedCopy() ? plan.maxNames() / 2 : plan.maxNames() * 2;
    return new Round.Plan(
        surveys,
        surveys || !result.isComplete(),
        Math.max(MIN_NAMES, Math.min(NameBudget.MAX_NAMES, names)));
  }

  private void requirePatience(StoppedException obstacle) {
    Duration patience =
        link.folder().lateWrites().hasWaited() ? PATIENCE.plus(LateWrites.WAIT) : PATIENCE;
    if (System.nanoTime() - progressNanos > patience.toNanos()) throw obstacle;
  }

  private void show(Round.Result result) {
    result.obstacle().ifPresent(this::show);
    if (result.hasBacklog() && !result.isComplete())
      console.errorLine("Copying: " + counts.text() + " so far.");
    Optional<String> verdict = result.isComplete() ? Optional.of(verdict()) : Optional.empty();
    if (!verdict.equals(shownVerdict)) verdict.ifPresent(console::errorLine);
    if (result.isComplete()) shownNanos = OptionalLong.empty();
    shownVerdict = verdict;
  }

  private String verdict() {
    return link.folder().conflicts().count() == 0
        ? "The target is current."
        : "The target is current, except for its conflicts.";
  }

  /** A lasting obstacle appears once a minute. Its text changes with the member that reports it. */
  private void show(StoppedException obstacle) {
    if (shownNanos.isPresent()
        && System.nanoTime() - shownNanos.getAsLong() < NOTE_INTERVAL.toNanos()) return;
    shownNanos = OptionalLong.of(System.nanoTime());
    console.errorLine("Waiting for a ring: " + obstacle.getMessage());
  }

  private void pause(Duration time) {
    if (!time.isNegative()) console.pause(time);
    if (Thread.currentThread().isInterrupted())
      throw new CannotContinueException("The mirror was interrupted.");
  }
}
