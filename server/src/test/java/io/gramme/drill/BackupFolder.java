package io.gramme.drill;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The model of the folder that all nodes of a world use for their backups. */
final class BackupFolder {

  /** The manual's pause between two series of backups, and its allowance for their size. */
  private static final Duration PAUSE = Duration.ofSeconds(5);

  private static final long BYTES_PER_SECOND = 4 << 20;

  final Path path;

  private final Transcript transcript;

  /** The oldest comes first. */
  private final List<Backup> backups = new ArrayList<>();

  private int nights;
  private boolean isLastOfRun = true;
  private Instant pauseEnd = Instant.MIN;

  BackupFolder(Path path, Transcript transcript) {
    this.path = path;
    this.transcript = transcript;
  }

  /**
   * Waits until new backups form another night. Without a run, the commands take backups in quick
   * succession for one series, and a delete within a series can be lost.
   */
  void awaitNextNight(boolean isRun) {
    while (!(isRun && isLastOfRun) && Instant.now().isBefore(pauseEnd))
      Waiting.pause(Duration.between(Instant.now(), pauseEnd));
    isLastOfRun = isRun;
  }

  /** Notes the files that a command has just made, which must be those of exactly these members. */
  void onBackups(Ring ring, Night.Form form, Collection<String> ids) {
    Night night = Night.of(++nights, form, ring);
    Set<Path> files = files();
    backups.forEach(known -> files.remove(known.file()));
    Set<String> found = new TreeSet<>();
    for (Path file : files) {
      String id = file.getParent().getFileName().toString();
      backups.add(new Backup(file, id, night));

      found.add(id);
    }
    Fault.require(found.equals(Set.copyOf(ids)), "%s have new backups, not %s", found, ids);
    long bytes = ids.stream().mapToLong(this::bytesOf).max().orElse(0);
    pauseEnd = Instant.now().plus(PAUSE).plusSeconds(bytes / BYTES_PER_SECOND);
  }

  private long bytesOf(String id) {
    return Folders.walk(path.resolve(id)).stream().mapToLong(it -> it.toFile().length()).sum();
  }

  /** Checks what {@code --keep} has deleted after a complete run. */
  void onPruned(Ring ring, int keep) {
    Set<Path> files = files();
    for (String id : ring.members.keySet()) {
      List<Backup> own =
          backups.stream()
              .filter(it -> it.id().equals(id) && it.history().equals(ring.history))
              .toList();
      int mustStay = nthLast(own, keep, night -> night.form() != Night.Form.FAILED_RUN);
      int mayStay = nthLast(own, keep, night -> night.form() == Night.Form.COMPLETE_RUN);
      for (Backup backup : own) {
        boolean isThere = files.contains(backup.file());
        if (isThere && backup.number() < mayStay)
          transcript.report("--keep %d has left %s", keep, backup.file());
        if (!isThere && (backup.number() < mustStay || isRepeated(backup, own)))
          backups.remove(backup);
      }
    }
  }

  /** A run repeats its backups if hints were delivered meanwhile. */
  private static boolean isRepeated(Backup backup, List<Backup> own) {
    return own.stream().skip(own.indexOf(backup) + 1).anyMatch(it -> it.night() == backup.night());
  }

  private static int nthLast(List<Backup> own, int count, Predicate<Night> counts) {
    return own.stream()
        .filter(it -> counts.test(it.night()))
        .map(Backup::number)
        .distinct()
        .sorted(Comparator.reverseOrder())
        .skip(count - 1)
        .findFirst()
        .orElse(0);
  }

  /** Reports the backups that have vanished. */
  void audit() {
    Set<Path> files = files();
    List<Backup> gone = backups.stream().filter(it -> !files.contains(it.file())).toList();
    if (gone.isEmpty()) return;
    History last = backups.get(backups.size() - 1).history();
    boolean isForeign = gone.stream().anyMatch(it -> !it.history().equals(last));
    transcript.report(
        "%s were deleted: %s",
        isForeign ? "backups of another history" : "backups that had to stay",
        gone.stream().map(Backup::file).toList());
    backups.removeAll(gone);
  }

  Optional<Backup> newestOf(String id) {
    return backups.stream().filter(it -> it.id().equals(id)).reduce((older, newer) -> newer);
  }

  Optional<Backup> named(String id, String name) {
    return backups.stream()
        .filter(it -> it.id().equals(id) && it.file().getFileName().toString().startsWith(name))
        .findFirst();
  }

  /** The newest backup of each member of the last moment, within its history. */
  BackupChoice newest() {
    Night last = backups.get(backups.size() - 1).night();
    return newestWhere(
        it -> it.history().equals(last.history()) && last.members().contains(it.id()));
  }

  /** The moments of which all members still have their backups. The newest comes last. */
  List<BackupChoice> completeNights() {
    return backups.stream()
        .map(Backup::number)
        .distinct()
        .map(number -> newestWhere(it -> it.number() == number))
        .filter(BackupChoice::isComplete)
        .toList();
  }

  BackupChoice lastCompleteNight() {
    List<BackupChoice> all = completeNights();
    return all.get(all.size() - 1);
  }

  /** Whether a command must ask for files when it is given the whole folder. */
  boolean leavesChoiceOpen() {
    return leavesChoiceOpen(backups);
  }

  boolean leavesChoiceOpen(String id) {
    return leavesChoiceOpen(backups.stream().filter(it -> it.id().equals(id)).toList());
  }

  /** The newest history counts only if it is a restore of the others, and follows them all. */
  private static boolean leavesChoiceOpen(List<Backup> among) {
    History last = among.get(among.size() - 1).history();
    int first = among.stream().map(Backup::history).toList().indexOf(last);
    for (int i = 0; i < among.size(); i++) {
      History other = among.get(i).history();
      if (!other.equals(last)
          && (i > first || !last.isRestored() || other.family() != last.family())) return true;
    }
    return false;
  }

  private BackupChoice newestWhere(Predicate<Backup> condition) {
    Map<String, Backup> byMember = new TreeMap<>();
    backups.stream().filter(condition).forEach(it -> byMember.put(it.id(), it));
    return new BackupChoice(List.copyOf(byMember.values()));
  }

  private Set<Path> files() {
    return Folders.walk(path).stream()
        .filter(file -> file.toString().endsWith(".backup"))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
