package io.gramme.documents.overview;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.gramme.documents.overview.Problem.Severity;
import java.util.List;
import java.util.Optional;

/**
 * The state of all members, with the problems in sentences: {@code GET /admin/overview}.
 *
 * @param asked the id of the responding node
 * @param timeMillis its time, in milliseconds since 1970
 * @param commandLine the first words of a command for this node
 * @param problems most severe first
 * @param stopCheck whether the responding node can stop now
 * @param members without a ring, only the responding node
 * @param history the sums of the members' rates, and the highest of their latencies
 * @param tookMillis the time that the node needed for this overview
 */
public record ClusterOverview(
    String asked,
    long timeMillis,
    String commandLine,
    String headline,
    List<Problem> problems,
    StopVerdict stopCheck,
    @JsonInclude(Include.ALWAYS) Optional<RingOverview> ring,
    List<MemberOverview> members,
    TransferOverview transfers,
    List<RunningBackup> backups,
    List<RunningImport> imports,
    RequestHistory history,
    long tookMillis) {

  /**
   * A backup in progress.
   *
   * @param etaSeconds the remaining time, if it is known
   */
  public record RunningBackup(
      String member,
      long bytes,
      long bytesTotal,
      @JsonInclude(Include.ALWAYS) Optional<Long> etaSeconds) {}

  /**
   * An import of a backup in progress.
   *
   * @param partitions the number of complete partitions
   * @param etaSeconds the remaining time, if it is known
   */
  public record RunningImport(
      String member,
      int partitions,
      int partitionsTotal,
      @JsonInclude(Include.ALWAYS) Optional<Long> etaSeconds) {}

  public ClusterOverview {
    problems = List.copyOf(problems);
    members = List.copyOf(members);
    backups = List.copyOf(backups);
    imports = List.copyOf(imports);
  }

  /** The same with the operator port of the responding node, which only its HTTP server has. */
  public ClusterOverview withOperatorPort(int port) {
    List<MemberOverview> all =
        members.stream()
            .map(each -> each.id().equals(asked) ? each.withOperatorPort(port) : each)
            .toList();
    return new ClusterOverview(
        asked,
        timeMillis,
        commandLine,
        headline,
        problems,
        stopCheck,
        ring,
        all,
        transfers,
        backups,
        imports,
        history,
        tookMillis);
  }

  /** Whether an operator should act. */
  public boolean needsAction() {
    return problems.stream().anyMatch(problem -> problem.severity() != Severity.INFO);
  }
}
