package io.gramme.cli.setup;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.setup.UserChange.AddSecret;
import io.gramme.core.model.Deadline;
import io.gramme.documents.ChangedUser;
import io.gramme.documents.UserList;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Makes a ring match a file. After a temporary failure it compares again, so that it never sends a
 * change twice. Used once.
 */
final class Application {

  private static final Duration PAUSE = Duration.ofMillis(250);

  /** The first pauses are usual, and need no explanation. */
  private static final int QUIET_PAUSES = 8;

  /** The second pass finds what buckets have not inherited. More show a competing client. */
  private static final int MAX_PASSES = 4;

  private final SetUpFile file;
  private final NodeSession session;
  private final Deadline deadline;
  private final Readiness readiness;
  private final Consumer<Change> made;
  private final Set<String> notes = new LinkedHashSet<>();

  /** The number of secrets that each user had before this run. */
  private final Map<AddSecret, Integer> secretsBefore = new HashMap<>();

  private final Set<String> withKnownLogin = new HashSet<>();

  /** The change whose response is missing. */
  private Optional<Change> unconfirmed = Optional.empty();

  private boolean hasChanged;

  /**
   * @param made receives each change after it has taken effect
   */
  Application(SetUpFile file, NodeSession session, Deadline deadline, Consumer<Change> made) {
    this.file = file;
    this.session = session;
    this.deadline = deadline;
    this.readiness = new Readiness(session);
    this.made = made;
  }

  /** The sentences about what the run has not compared, or what has no effect yet. */
  List<String> notes() {
    return List.copyOf(notes);
  }

  /**
   * The sentences about what the ring has beyond the file.
   *
   * @throws StoppedException if the ring does not respond in time
   */
  List<String> surplus() {
    List<String> sentences = new ArrayList<>();
    patiently(
        () -> sentences.addAll(new Surplus(file, RingSchema.read(session), users()).sentences()));
    return sentences;
  }

  private List<UserList.User> users() {
    return file.users().isEmpty() ? List.of() : UserChange.usersAt(session);
  }

  /**
   * Returns the changes without making them.
   *
   * @throws StoppedException if the file cannot be applied, or the ring is not ready in time
   */
  List<Change> dryRun() {
    List<Change> changes = new ArrayList<>();
    patiently(() -> {
      SetUpComparison comparison = compare();
      changes.addAll(comparison.changes());
      for (AddSecret each : comparison.secrets().keySet())
        notes.add("A dry run does not compare the secret of " + each.name() + ".");
    });
    return changes;
  }

  /**
   * Returns when the ring matches the file, and serves its indexes and consistent types.
   *
   * @throws StoppedException if the file cannot be applied, or the ring is not ready in time
   */
  void run() {
    patiently(this::change);
    patiently(() -> readiness.requireServing(file.schema()));
    if (hasChanged && !file.users().isEmpty()) patiently(this::noteAccessLevel);
  }

  private void change() {
    for (int pass = 1; ; pass++) {
      SetUpComparison comparison = compare();
      unconfirmed.filter(it -> !comparison.changes().contains(it)).ifPresent(this::confirm);
      unconfirmed = Optional.empty();
      offerSecrets(comparison.secrets());
      if (comparison.changes().isEmpty()) return;
      if (pass == MAX_PASSES)
        throw new StoppedException(
            Exit.REFUSED,
            "Another client undoes this change: " + comparison.changes().get(0).text() + ".");
      for (Change change : comparison.changes()) {
        if (change instanceof UserChange.AddUser user) withKnownLogin.add(user.name());
        unconfirmed = Optional.of(change);
        change.carryOut(session);
        unconfirmed = Optional.empty();
        confirm(change);
      }
    }
  }

  private void confirm(Change change) {
    hasChanged = true;
    made.accept(change);
  }

  /**
   * A node rejects a third secret, and that changes nothing. Users with two therefore come before
   * all changes. Only the number of secrets shows whether one was new.
   */
  private void offerSecrets(Map<AddSecret, Integer> secrets) {
    List<AddSecret> open =
        secrets.keySet().stream()
            .filter(it -> !withKnownLogin.contains(it.name()))
            .sorted(Comparator.comparing(secrets::get).reversed())
            .toList();
    if (open.isEmpty()) return;
    open.forEach(it -> secretsBefore.putIfAbsent(it, secrets.get(it)));
    open.forEach(it -> it.carryOut(session));
    Map<String, UserList.User> after =
        Maps.uniqueIndex(UserChange.usersAt(session), UserList.User::name);
    for (AddSecret each : open) {
      withKnownLogin.add(each.name());
      if (after.containsKey(each.name())
          && after.get(each.name()).secrets() > secretsBefore.get(each)) confirm(each);
    }
  }

  private SetUpComparison compare() {
    readiness.requireMajority();
    SetUpComparison comparison = new SetUpComparison(file, RingSchema.read(session), users());
    List<String> lines = new ArrayList<>(comparison.faults());
    lines.addAll(comparison.contradictions());
    if (!lines.isEmpty()) {
      boolean isUnchanged = !hasChanged && unconfirmed.isEmpty();
      if (isUnchanged) lines.add("Nothing was changed.");
      throw new StoppedException(
          isUnchanged && !comparison.faults().isEmpty() ? Exit.USAGE : Exit.REFUSED,
          String.join(System.lineSeparator(), lines));
    }
    for (String user : comparison.withPassword())
      if (!withKnownLogin.contains(user))
        notes.add("The password of " + user + " is not compared: it applies only to a new user.");
    return comparison;
  }

  private void noteAccessLevel() {
    JsonNode levels = new Requests(session).read("show its security levels", "/admin/security");
    if (levels.path("access").asText().equals("off")) notes.add(ChangedUser.ACCESS_IS_OFF);
  }

  /** Repeats a step while the ring is not ready. */
  private void patiently(Runnable step) {
    String shown = "";
    for (int pauses = 0; ; pauses++) {
      try {
        step.run();
        return;
      } catch (StoppedException e) {
        if (e.exit() != Exit.UNREACHABLE) throw e;
        if (deadline.hasPassed() || Thread.currentThread().isInterrupted())
          throw new StoppedException(
              Exit.UNREACHABLE,
              e.getMessage()
                  + System.lineSeparator()
                  + "The ring may not match the file. Repeat the command, or give it a longer --wait.");
        if (pauses >= QUIET_PAUSES && !e.getMessage().equals(shown)) {
          shown = e.getMessage();
          session.console().errorLine("Waiting: " + shown);
        }
      }
      session.console().pause(pauses < QUIET_PAUSES ? PAUSE : PAUSE.multipliedBy(4));
    }
  }
}
