package io.gramme.service.backup.nightly;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import io.gramme.config.BackupSettings;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.overview.BackupSchedule;
import io.gramme.documents.overview.MemberReport;
import io.gramme.service.NodeView;
import io.gramme.service.backup.BackupService;
import io.gramme.service.backup.run.MemberBackup;
import io.gramme.service.backup.run.NodeLink;
import io.gramme.service.backup.run.RingBackup;
import io.gramme.service.overview.OverviewService;
import io.gramme.service.status.Admin;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Backs up all members when the {@link NightlyRound} of this node says so, in its own thread. */
public final class NightlyBackups {

  private static final Logger LOG = LoggerFactory.getLogger(NightlyBackups.class);
  private static final Duration CHECK_EVERY = Duration.ofSeconds(10);

  /** The number of reasons that the status and the log name for one run. */
  private static final int MAX_REASONS = 5;

  /** The components of the node that the schedule reads. */
  public record Sources(
      NodeId self, NodeView view, Admin admin, OverviewService overview, BackupService backups) {}

  /** An incomplete run, with the time of its end. */
  private record Failure(Instant end, String reason) {}

  private final Sources node;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          new ThreadFactoryBuilder().setNameFormat("nightly-backup").setDaemon(true).build());
  private volatile BackupSettings settings;
  private volatile Optional<Failure> failure = Optional.empty();
  private NightlyRound round = NightlyRound.NONE;

  public NightlyBackups(Sources node, BackupSettings settings) {
    this.node = node;
    this.settings = settings;
    node.view().reports().publishBackupSchedule(this::schedule);
  }

  /**
   * Begins to follow the schedule.
   *
   * @param links reaches a member, also this node, with the certificate of this node
   */
  public void start(Function<MemberStatus, NodeLink> links) {
    long millis = CHECK_EVERY.toMillis();
    thread.scheduleWithFixedDelay(() -> check(links), millis, millis, TimeUnit.MILLISECONDS);
  }

  /** Applies to the next run. */
  public void change(BackupSettings now) {
    settings = now;
  }

  /** A run in progress ends with its next request. */
  public void stop() {
    thread.shutdownNow();
  }

  private Optional<LocalTime> at() {
    return settings.at().filter(any -> !settings.folder().isEmpty());
  }

  private Optional<BackupSchedule> schedule() {
    Optional<String> error =
        failure.filter(it -> lastCompleteRun().isBefore(it.end())).map(Failure::reason);
    return at().map(time -> new BackupSchedule(time.toString(), settings.keep(), error));
  }

  private Instant lastCompleteRun() {
    return node.backups().lastCompleteRun().orElse(Instant.MIN);
  }

  /** An exception would end the schedule. */
  private void check(Function<MemberStatus, NodeLink> links) {
    try {
      at().ifPresent(time -> follow(time, links));
    } catch (RuntimeException bug) {
      if (thread.isShutdown()) return;
      LOG.error("Nightly backup failed unexpectedly", bug);
      ended(Optional.of(bug.toString()));
    }
  }

  private void follow(LocalTime at, Function<MemberStatus, NodeLink> links) {
    Optional<Ring> ring = node.view().ring();
    // Backups are named by their time, so a wrong one would hide all later ones from a restore.
    if (ring.isEmpty() || node.view().time().isDisputed()) return;
    round = round.onTime(at, now());
    if (!round.isDue(lastCompleteRun())) return;
    List<MemberStatus> members = node.admin().members();
    Map<String, MemberReport> reports =
        node.overview().reportsOf(members).toCompletableFuture().join();
    RingOutlook outlook = new RingOutlook(reports, ring.get().isSettled());
    boolean isFolderRead = node.backups().lastCompleteRun().isPresent();
    // A restored member can still change the id of its ring, which its backup would have.
    boolean hasFinalId = !node.view().state().identity().isOpen();
    NightlyRound.Step step =
        round.onOutlook(
            outlook.isInitiator(node.self().value()),
            outlook.isPromising() && isFolderRead && hasFinalId,
            uptime());
    round = step.next();
    // The first search of the folder can have ended since.
    if (step.startsRun() && round.isDue(lastCompleteRun()))
      run(members.stream().map(it -> new MemberBackup(it.id(), links.apply(it))).toList(), outlook);
  }

  private void run(List<MemberBackup> members, RingOutlook outlook) {
    LOG.info("Nightly backup begins: {} members", members.size());
    RingBackup.Result result =
        new RingBackup(members, outlook.isSettled(), now(), outlook.keep())
            .run(new RingBackup.Listener() {});
    if (thread.isShutdown()) return;
    String reasons = reasons(result).limit(MAX_REASONS).collect(Collectors.joining("; "));
    if (reasons.isEmpty()) LOG.info("Nightly backup completed: {} members", members.size());
    else LOG.warn("Nightly backup failed: {}", reasons);
    ended(Optional.of(reasons).filter(it -> !it.isEmpty()));
  }

  private void ended(Optional<String> reason) {
    round = round.onRunEnded(uptime());
    failure = reason.map(it -> new Failure(now(), it));
  }

  private static Stream<String> reasons(RingBackup.Result result) {
    return switch (result.end()) {
      case COMPLETE -> result.prunings().stream().flatMap(it -> it.failure().stream());
      case MEMBER_FAILED ->
          result.backups().stream()
              .filter(it -> !it.isDone())
              .map(it -> it.member() + ": " + it.response().reason());
      case HINTS_MOVED -> Stream.of("members were delivering hints");
      case RING_IDS_DIFFER -> Stream.of("the restored members had not all met");
      case PARTITIONS_MOVED -> Stream.of("partitions were in transfer");
      case NOT_COVERED -> Stream.of("the backups do not cover all partitions");
    };
  }

  private Instant now() {
    return Instant.ofEpochMilli(node.view().nowMillis());
  }

  private static Duration uptime() {
    return Duration.ofNanos(System.nanoTime());
  }
}
