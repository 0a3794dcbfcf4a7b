package io.gramme.service.backup.run;

import io.gramme.documents.BackupState;
import io.gramme.documents.CoverageReport;
import io.gramme.service.backup.Backups;
import io.gramme.service.backup.run.NodeLink.Response;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run that backs up all members, one after the other. A member that fails does not prevent the
 * backups of the others, but all keep their old ones.
 *
 * @param isSettled whether no partition is in transfer
 * @param start the time that names the run in each backup, in whole milliseconds
 * @param keep the number of complete runs that stay; 0 for all
 */
public record RingBackup(List<MemberBackup> members, boolean isSettled, Instant start, int keep) {

  private static final int MAX_PASSES = 3;

  /** Receives the events of a run, in its thread. */
  public interface Listener {

    /** Members have delivered hints, so all are backed up again. */
    default void onRepeat() {}

    default void onProgress(MemberBackup member, BackupState.Progress progress) {}

    default void onBackup(MemberOutcome outcome) {}
  }

  /** How a run has ended. */
  public enum End {
    /** The backups restore the ring. Only then, old ones are deleted. */
    COMPLETE,
    MEMBER_FAILED,
    /** Members have delivered hints during each pass, so writes can be in no backup. */
    HINTS_MOVED,
    /** Restored members had not agreed on the id of their ring, so the backups form no set. */
    RING_IDS_DIFFER,
    PARTITIONS_MOVED,
    NOT_COVERED
  }

  /**
   * The result of a run.
   *
   * @param backups those of the last pass, one for each member
   * @param coverage empty if no member reports it
   * @param prunings the response of each member to the end of a complete run; otherwise empty
   */
  public record Result(
      End end,
      List<MemberOutcome> backups,
      Optional<CoverageReport> coverage,
      List<Pruning> prunings) {}

  /** The response of a member to the end of a complete run. */
  public record Pruning(MemberOutcome backup, Response response) {

    /** A sentence for operators, if the member has not performed the request. */
    public Optional<String> failure() {
      return response.isDone()
          ? Optional.empty()
          : Optional.of(backup.member() + " has not deleted its old backups: " + response.reason());
    }
  }

  /** One backup of each member. */
  private record Pass(List<MemberOutcome> outcomes, List<HintWatch> hints) {

    boolean isDone() {
      return outcomes.stream().allMatch(MemberOutcome::isDone);
    }

    boolean needsRepeat() {
      return isDone() && hints.stream().anyMatch(HintWatch::mayHaveDelivered);
    }
  }

  public RingBackup {
    members = List.copyOf(members);
  }

  /** Backs up the members, and waits for the results. */
  public Result run(Listener listener) {
    Pass pass = pass(listener);
    for (int passes = 1; pass.needsRepeat(); passes++) {
      if (passes == MAX_PASSES)
        return new Result(End.HINTS_MOVED, pass.outcomes(), Optional.empty(), List.of());
      listener.onRepeat();
      pass = pass(listener);
    }
    List<MemberOutcome> done = pass.outcomes().stream().filter(MemberOutcome::isDone).toList();
    if (done.stream().flatMap(each -> each.backup().ringId().stream()).distinct().count() > 1)
      return new Result(End.RING_IDS_DIFFER, pass.outcomes(), Optional.empty(), List.of());
    Optional<CoverageReport> coverage = coverage(done);
    End end = end(pass, coverage);
    return new Result(
        end, pass.outcomes(), coverage, end == End.COMPLETE ? complete(pass) : List.of());
  }

  private End end(Pass pass, Optional<CoverageReport> coverage) {
    if (!pass.isDone()) return End.MEMBER_FAILED;
    if (!isSettled || !isOneEpoch(pass.outcomes())) return End.PARTITIONS_MOVED;
    return coverage.map(CoverageReport::isComplete).orElse(false) ? End.COMPLETE : End.NOT_COVERED;
  }

  private Pass pass(Listener listener) {
    List<HintWatch> hints = members.stream().map(HintWatch::begin).toList();
    List<MemberOutcome> outcomes = new ArrayList<>();
    for (HintWatch each : hints) {
      Response response =
          each.before().isSilent() ? each.before() : backUp(each.member(), listener);
      MemberOutcome outcome = new MemberOutcome(each.member(), response);
      listener.onBackup(outcome);
      outcomes.add(outcome);
    }
    return new Pass(outcomes, hints);
  }

  /** Reads first, because a paused member would begin the backup whenever it continues. */
  private Response backUp(MemberBackup member, Listener listener) {
    Response stats = member.link().read("/stats");
    return stats.isSilent()
        ? stats
        : member.run(0, Optional.of(start), progress -> listener.onProgress(member, progress));
  }

  /** Each member records a complete run, because only these count for a later {@code keep}. */
  private List<Pruning> complete(Pass pass) {
    int runs = keep == 0 ? Backups.MAX_KEPT : keep;
    return pass.outcomes().stream()
        .map(it -> new Pruning(it, it.member().prune(it.backup().backup().orElse(""), runs)))
        .toList();
  }

  private static boolean isOneEpoch(List<MemberOutcome> done) {
    return done.stream().map(each -> each.backup().epoch()).distinct().count() <= 1;
  }

  /**
   * Asks one member after the other, until one responds. Those that can name the buckets with
   * unfilled replicas come first.
   */
  private Optional<CoverageReport> coverage(List<MemberOutcome> done) {
    // A member computes the coverage for one ring. Only the backups show where partitions were.
    if (!isSettled || !isOneEpoch(done)) return Optional.empty();
    return done.stream()
        .sorted(Comparator.comparing(each -> !each.hasUnfilledBuckets()))
        .map(each -> each.member().link().read(coveragePath(done, each)))
        .filter(Response::isDone)
        .flatMap(response -> MemberBackup.stateIn(response).coverage().stream())
        .findFirst();
  }

  private static String coveragePath(List<MemberOutcome> done, MemberOutcome asked) {
    return MemberBackup.PATH
        + "?of="
        + ids(done.stream())
        + "&unrepaired="
        + ids(done.stream().filter(MemberOutcome::isUnrepaired))
        + "&unfilled="
        + ids(done.stream().filter(each -> each.isUnfilled() && !each.isFilledLike(asked)));
  }

  private static String ids(Stream<MemberOutcome> outcomes) {
    return outcomes.map(each -> each.member().id()).collect(Collectors.joining(","));
  }
}
