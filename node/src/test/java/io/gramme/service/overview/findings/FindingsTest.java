package io.gramme.service.overview.findings;

import static io.gramme.service.overview.findings.Clusters.NOW;
import static io.gramme.service.overview.findings.Clusters.ONE_DOWN;
import static io.gramme.service.overview.findings.Clusters.TWO_DOWN;
import static io.gramme.service.overview.findings.Clusters.WHOLE;
import static io.gramme.service.overview.findings.Clusters.cluster;
import static io.gramme.service.overview.findings.Clusters.member;
import static io.gramme.service.overview.findings.Clusters.move;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.RequestFailure;
import io.gramme.documents.overview.Installation;
import io.gramme.documents.overview.LastBackup;
import io.gramme.documents.overview.MemberReport;
import io.gramme.documents.overview.Move;
import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import io.gramme.service.overview.findings.ClusterState.Staged;
import io.gramme.service.overview.findings.MemberState.Condition;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** One test per sentence. */
class FindingsTest {

  private static final MemberState ANN = member("ann", Condition.UP);
  private static final MemberState BOB = member("bob", Condition.UP);
  private static final MemberState CAT_DOWN = member("cat", Condition.UNREACHABLE);
  private static final long DAY = TimeUnit.DAYS.toMillis(1);

  private static Problem only(ClusterState cluster) {
    List<Problem> problems = new Findings(cluster).problems();
    assertThat(problems).hasSize(1);
    return problems.get(0);
  }

  private static Problem reported(String name, Object value) {
    return only(cluster(WHOLE, ANN, BOB, member("cat", Map.of(name, value))));
  }

  private static void expect(
      Problem problem,
      Severity severity,
      String kind,
      String text,
      String effect,
      String advice,
      String command) {
    assertThat(problem.severity()).isEqualTo(severity);
    assertThat(problem.kind()).isEqualTo(kind);
    assertThat(problem.text()).isEqualTo(text);
    assertThat(problem.effect()).isEqualTo(effect);
    assertThat(problem.advice()).isEqualTo(advice);
    assertThat(problem.command()).isEqualTo(command);
  }

  @Test
  void findsNothingInHealthyCluster() {
    MemberState joining = member("cat", Condition.JOINING);
    assertThat(new Findings(cluster(WHOLE, ANN, BOB, joining)).problems()).isEmpty();
  }

  @Test
  void namesLateMemberAndTheLikelyCause() {
    Problem disk = reported("late", Map.of("bob", "write"));
    assertThat(disk.kind()).isEqualTo("member_late");
    assertThat(disk.members()).containsExactly("bob");
    assertThat(disk.text())
        .isEqualTo("bob writes much more slowly than the other members, as measured by cat.");
    assertThat(disk.advice()).contains("its disk");
    assertThat(reported("late", Map.of("bob", "read")).advice()).contains("its network");
  }

  @Test
  void namesABacklogOfFifteenMinutesWithItsRemedy() {
    Problem problem =
        reported(
            "backlog_seconds", Map.of("reaping", 900, "expiry", 899, "of a later version", 900));
    assertThat(problem.kind()).isEqualTo("backlog_grows");
    assertThat(problem.text()).isEqualTo("The reaping of tombstones does not catch up at cat.");
    assertThat(problem.sinceMillis()).isEqualTo(NOW - 900_000);
    assertThat(problem.advice()).contains("bring back or remove a missing member");
  }

  @Test
  void showsRefusedRedisCommandsAsANotice() {
    Problem problem = reported("redis_refusals", Map.of("several_keys", 2, "command", 1));
    assertThat(problem.severity()).isEqualTo(Severity.INFO);
    assertThat(problem.text())
        .isEqualTo("cat refused 3 Redis commands in the last hour (command: 1, several_keys: 2).");
  }

  @Test
  void describesUnreachableMember() {
    Problem problem =
        only(cluster(ONE_DOWN, ANN, BOB, member("cat", Condition.UNREACHABLE, 1_579, Map.of())));
    expect(
        problem,
        Severity.WARNING,
        "member_unreachable",
        "cat is unreachable.",
        "Clients are not affected: the other replicas have a quorum for every key."
            + " If cat still runs, its own clients can fail."
            + " 1,579 hints are waiting: cat receives these writes when it is back.",
        "Start it, or resume or reconnect it. Only if it is lost for good, use the command replace or force-remove. To start it on cat.example:",
        "scripts/gramme start");
    assertThat(problem.members()).containsExactly("cat");
    assertThat(problem.sinceMillis()).isEqualTo(NOW - 5_000);
  }

  @Test
  void remindsOfRunDirectoryBesideNodeOfAnotherRing() {
    MemberState displaced =
        new MemberState(
            "cat",
            "cat:1",
            100,
            Condition.UNREACHABLE,
            NOW,
            "",
            0,
            MemberReport.NONE,
            Installation.DEFAULT,
            "a node cat" + ProbeAnswer.OF_ANOTHER_RING + "cat:1");
    assertThat(new Findings(cluster(ONE_DOWN, ANN, BOB, displaced)).problems().get(0).advice())
        .contains("Stop the node", "--run DIR");
  }

  @Test
  void unreachableMemberIsCriticalWithoutQuorum() {
    List<Problem> problems =
        new Findings(cluster(TWO_DOWN, ANN, member("bob", Condition.UNREACHABLE), CAT_DOWN))
            .problems();
    assertThat(problems).extracting(Problem::severity).containsOnly(Severity.CRITICAL);
    assertThat(problems.get(0).effect())
        .startsWith(
            "Reads fail for all keys in all buckets. Writes fail for all keys in all buckets.");
  }

  @Test
  void describesMemberThatDoesNotRespond() {
    expect(
        only(cluster(ONE_DOWN, ANN, BOB, member("cat", Condition.NOT_RESPONDING))),
        Severity.WARNING,
        "member_not_responding",
        "cat does not respond in time.",
        "Requests that need this member can be slow.",
        "If this lasts longer than a minute, restart the node on cat.example:",
        "scripts/gramme stop --force && scripts/gramme start");
  }

  @Test
  void describesMemberThatIsNotReady() {
    expect(
        only(cluster(ONE_DOWN, ANN, BOB, member("cat", Condition.NOT_READY))),
        Severity.WARNING,
        "member_not_ready",
        "cat is running, but it is not ready.",
        "It rejects requests. Clients are not affected: the other replicas have a quorum for every"
            + " key.",
        "Show the reason and the next step:",
        "scripts/gramme --node cat.example:8098 status");
  }

  @Test
  void describesDiskThatIsAlmostFull() {
    expect(
        reported("disk", Map.of("free_bytes", (512L << 20) - 1, "min_free_bytes", 256L << 20)),
        Severity.CRITICAL,
        "disk_low",
        "The disk of cat is almost full.",
        "Below 256 MiB of free space it rejects writes. They then depend on the other replicas.",
        "Free disk space on cat.example, or add a member. Show its disks:",
        "df -h");
  }

  @Test
  void fullDiskRejectsWrites() {
    Problem problem = reported("disk", Map.of("free_bytes", 1, "min_free_bytes", 2));
    assertThat(problem.text()).isEqualTo("The disk of cat is full.");
    assertThat(problem.effect())
        .isEqualTo("It rejects writes. They then depend on the other replicas.");
  }

  /** With three members, each of them stores all keys. */
  @Test
  void fourMembersCanTransferPartitionsFromFullDisk() {
    MemberState full = member("dan", Map.of("disk", Map.of("free_bytes", 2, "min_free_bytes", 2)));
    Problem problem = only(cluster(WHOLE, ANN, BOB, member("cat", Condition.UP), full));
    assertThat(problem.advice())
        .isEqualTo("Free disk space on dan.example, or transfer partitions to other members:");
    assertThat(problem.command())
        .isEqualTo("scripts/gramme capacity dan 50 && scripts/gramme commit");
  }

  @Test
  void describesWrongClock() {
    expect(
        reported("figures", Map.of("clock_skew_millis", -2_340)),
        Severity.WARNING,
        "clock_skew",
        "The clock of cat differs from the others by 2.3 s.",
        "In buckets with last-write-wins, an older write can replace a newer one.",
        "Correct the clock on cat.example. With chrony:",
        "chronyc makestep");
  }

  @Test
  void memberDoesNotUseClockThatIsFarFromTheOthers() {
    Map<String, Object> clock = Map.of("clock_skew_millis", 300_000, "clock_jump_millis", 300_000);
    assertThat(reported("figures", clock).effect())
        .isEqualTo(
            "cat does not use this clock, and deletes no expired values until it is correct.");
  }

  @Test
  void describesBuildOfIndexes() {
    expect(
        reported("figures", Map.of("index_build", Map.of("partitions", 64, "partitions_left", 4))),
        Severity.INFO,
        "indexes_building",
        "cat builds its indexes: 60 of 64 partitions are complete.",
        "Index queries use other replicas meanwhile, and fail if too few are complete. Reads and"
            + " writes continue.",
        "Wait for the end of the build. Show its progress:",
        "scripts/gramme status");
  }

  @Test
  void describesHintsNearLimit() {
    expect(
        reported("hints", Map.of("bytes", 85, "bytes_limit", 100)),
        Severity.WARNING,
        "hints_near_limit",
        "cat uses 85% of its storage for hints.",
        "When it is full, the unreachable members need a longer repair after their return.",
        "Bring back the unreachable members, or replace them. Show the hints for each:",
        "scripts/gramme hints");
  }

  @Test
  void describesPartitionsThatStayUnverified() {
    expect(
        reported("unverified", Map.of("partitions", 2, "since_millis", NOW - DAY)),
        Severity.WARNING,
        "partitions_unverified",
        "2 partitions of cat are unverified.",
        "Data may be missing, and not all replicas were compared. Its \"not found\" does not count until then.",
        "The members compare them when all are up. Find unreachable members, and bring them back:",
        "scripts/gramme members");
  }

  @Test
  void expectsUnverifiedPartitionsForSomeTime() {
    Map<String, Object> recent = Map.of("partitions", 2, "since_millis", NOW - 60_000);
    MemberState cat = member("cat", Map.of("unverified", recent));
    assertThat(new Findings(cluster(WHOLE, ANN, BOB, cat)).problems()).isEmpty();
  }

  @Test
  void describesFirstComparisonOfNewRingAsItsStart() {
    RingHealth ring = Clusters.failing(RequestFailure.READS_OF_LOST_KEYS);
    ClusterState created =
        cluster(ring, unverified("ann", true, NOW), unverified("bob", true, NOW));
    assertThat(new Findings(created).problems()).isEmpty();
    assertThat(new Headline(created).toString()).contains("The new ring is starting");
    for (MemberState bob :
        List.of(unverified("bob", false, NOW), unverified("bob", true, NOW - DAY)))
      assertThat(new Findings(cluster(ring, unverified("ann", true, NOW), bob)).problems())
          .extracting(Problem::kind)
          .containsExactly("partitions_unverified", "partitions_unverified");
  }

  private static MemberState unverified(String id, boolean isOfNewRing, long sinceMillis) {
    return member(
        id,
        Map.of(
            "unverified",
            Map.of("partitions", 64, "since_millis", sinceMillis, "of_new_ring", isOfNewRing)));
  }

  @Test
  void describesDamagedData() {
    expect(
        only(
            cluster(
                WHOLE,
                ANN,
                BOB,
                member(
                    "cat",
                    Map.of("damage_millis", NOW - 60_000, "unverified", Map.of("partitions", 1))))),
        Severity.WARNING,
        "data_damaged",
        "cat found damaged data on its disk.",
        "The other replicas restore the data automatically.",
        "Check the disk on cat.example. If it is faulty, replace the node. Show the repair:",
        "scripts/gramme anti-entropy");
  }

  @Test
  void repairedDamageIsOnlyInformation() {
    Problem problem = reported("damage_millis", NOW - 60_000);
    assertThat(problem.severity()).isEqualTo(Severity.INFO);
    assertThat(problem.text()).isEqualTo("cat found damaged data on its disk, and repaired it.");
    assertThat(reported("damage_millis", NOW - 1_000).severity()).isEqualTo(Severity.WARNING);
  }

  @Test
  void doesNotAdviseNewRingWhileNodeReadsItsOwn() {
    MemberState starting = member("ann", Condition.NOT_READY, 0, Map.of("reading_ring", true));
    ClusterState alone =
        new ClusterState(
            NOW, List.of(starting), Optional.empty(), List.of(), Staged.NONE, CommandLine.DEFAULT);
    assertThat(only(alone).command()).endsWith(" status");
    assertThat(new Headline(alone)).hasToString("This node is starting.");
  }

  @Test
  void describesDamagedTable() {
    expect(
        reported("damaged_table_since_millis", NOW - 60_000),
        Severity.CRITICAL,
        "table_damaged",
        "cat has a damaged table on its disk.",
        "It cannot read some keys, and may reject all writes, until a start sets the table aside.",
        "It restarts by itself while another member is up, at most three times a day. If it does"
            + " not, check the disk on cat.example and restart the node. Show the members:",
        "scripts/gramme members");
  }

  @Test
  void describesFailedBackup() {
    expect(
        reported("backup", Map.of("state", "failed", "error", "No space left on device")),
        Severity.WARNING,
        "backup_failed",
        "The last backup of cat failed.",
        "This does not affect clients. Reason: No space left on device",
        "Correct the cause, and back up the member again:",
        "scripts/gramme --node cat.example:8098 backup");
  }

  @Test
  void describesOldBackup() {
    expect(
        reported("backup", Map.of("last_millis", NOW - 3 * DAY)),
        Severity.WARNING,
        "backup_old",
        "cat has no backup of the last 2 days.",
        "This does not affect clients. A restore would lack all writes since the last backup.",
        "Back up the member:",
        "scripts/gramme --node cat.example:8098 backup");
  }

  @Test
  void alertHasSameAgeOfBackups() {
    assertThat(Path.of("../conf/monitoring/gramme.rules.yml"))
        .content()
        .contains("gramme_backup_age_seconds > " + LastBackup.MAX_AGE.toDays() + " * 24 * 3600");
  }

  @Test
  void joinsOldBackupsOfSeveralMembers() {
    Map<String, Object> old = Map.of("backup", Map.of("last_millis", NOW - 3 * DAY));
    Problem problem = only(cluster(WHOLE, member("ann", old), BOB, member("cat", old)));
    assertThat(problem.text()).isEqualTo("ann and cat have no backup of the last 2 days.");
    assertThat(problem.command()).isEqualTo("scripts/gramme backup --all");
  }

  @Test
  void describesTransfersThatFailForMinute() {
    List<Move> moves =
        List.of(
            move(1, "bob", "no answer from ann", 60_000),
            move(2, "bob", "no answer from ann", 61_000),
            move(3, "bob", "no answer from ann", 59_000),
            move(4, "bob", "", 0));
    expect(
        only(cluster(WHOLE, moves, Staged.NONE, ANN, BOB)),
        Severity.WARNING,
        "transfers_failing",
        "2 transfers to bob fail.",
        "This does not affect clients: the previous replicas still serve these partitions. bob retries"
            + " automatically. Last error: no answer from ann",
        "If the source is unreachable, bring it back. Show all members:",
        "scripts/gramme members");
  }

  @Test
  void namesWayBackFromJoinOfFullNode() {
    Map<String, Object> full = Map.of("disk", Map.of("free_bytes", 1, "min_free_bytes", 2));
    MemberState dan = member("dan", Condition.JOINING, 0, full);
    List<Move> moves = List.of(move(1, "dan", "refused", 60_000));

    assertThat(new Findings(cluster(WHOLE, moves, Staged.NONE, ANN, dan)).problems())
        .extracting(Problem::command)
        .hasSize(2)
        .containsOnly("scripts/gramme leave dan && scripts/gramme commit");
    assertThat(only(cluster(WHOLE, ANN, Clusters.leaving("bob", Condition.LEAVING), dan)).command())
        .as("dan replaces bob, so the ring would shrink")
        .isEqualTo("scripts/gramme leave dan && scripts/gramme plan");
  }

  @Test
  void describesSettingsThatDifferFromRing() {
    expect(
        only(cluster(WHOLE, differing("ann", "zone", "a", ""), differing("bob", "zone", "b", "c"))),
        Severity.WARNING,
        "zone_differs",
        "The ring does not use gramme.node.zone of ann (a, in the ring none) and bob (b, in the"
            + " ring c).",
        "The ring places replicas by its own zones, so the loss of one real zone can affect several"
            + " replicas of a key.",
        "If the ring is right, correct or remove the setting, and restart the node. Otherwise change"
            + " the ring, which can move data:",
        "scripts/gramme zone ann a && scripts/gramme zone bob b && scripts/gramme commit");
    assertThat(only(cluster(WHOLE, ANN, differing("bob", "capacity", "200", "100"))))
        .extracting(Problem::severity, Problem::kind, Problem::command)
        .containsExactly(
            Severity.INFO,
            "capacity_differs",
            "scripts/gramme capacity bob 200 && scripts/gramme commit");
  }

  private static MemberState differing(String id, String setting, String own, String inRing) {
    return member(
        id,
        Map.of(
            "unused_settings", List.of(Map.of("name", setting, "value", own, "in_ring", inRing))));
  }

  @Test
  void describesPausedTransfers() {
    expect(
        reported("transfers", Map.of("paused", true)),
        Severity.INFO,
        "transfers_paused",
        "Transfers are paused.",
        "This does not affect clients: the previous replicas still serve all partitions.",
        "Resume the transfers:",
        "scripts/gramme resume");
  }

  @Test
  void describesStagedChange() {
    expect(
        only(cluster(WHOLE, List.of(), new Staged(List.of("dan joins"), NOW), ANN, BOB)),
        Severity.INFO,
        "changes_staged",
        "1 change of the ring is staged and not committed.",
        "This does not affect clients. After a commit: dan joins.",
        "The command clear discards the changes. Show the plan, which contains the command for the"
            + " commit:",
        "scripts/gramme plan");
  }

  @Test
  void describesDifferentVersions() {
    expect(
        only(cluster(WHOLE, withVersion("ann", "0.2.0"), withVersion("bob", "0.1.0"))),
        Severity.INFO,
        "versions_differ",
        "The members run different versions: 0.1.0 and 0.2.0.",
        "This does not affect clients. This is normal during an upgrade.",
        "Upgrade the remaining members. Show the version of each:",
        "scripts/gramme members");
  }

  @Test
  void namesDifferentVersions() {
    assertThat(
            only(cluster(WHOLE, withVersion("ann", "0.7.0"), withVersion("bob", "0.6.0"))).text())
        .isEqualTo("The members run different versions: 0.6.0 and 0.7.0.");
  }

  private static MemberState withVersion(String id, String version) {
    return new MemberState(
        id,
        id + ":1",
        100,
        Condition.UP,
        0,
        version,
        0,
        MemberReport.NONE,
        Installation.DEFAULT,
        "");
  }

  @Test
  void showsHowToBeginWithoutRing() {
    ClusterState alone =
        new ClusterState(
            NOW,
            List.of(member("ann", Condition.NOT_READY)),
            Optional.empty(),
            List.of(),
            Staged.NONE,
            CommandLine.DEFAULT);
    expect(
        only(alone),
        Severity.WARNING,
        "no_ring",
        "ann has no ring yet.",
        "It rejects all requests for data.",
        "To join the ring of another node, use the command join with the address of that node. To"
            + " create a new ring:",
        "scripts/gramme create ann.example:8098");
  }

  @Test
  void describesNodeThatWaitsForCommit() {
    ClusterState alone =
        new ClusterState(
            NOW,
            List.of(member("ann", Condition.NOT_READY, 0, Map.of("waiting_for", "a commit"))),
            Optional.empty(),
            List.of(),
            Staged.NONE,
            CommandLine.DEFAULT);
    expect(
        only(alone),
        Severity.INFO,
        "waiting_for_ring",
        "ann waits until it can join a ring.",
        "It rejects all requests for data until then.",
        "On a member of the ring, use the commands plan and commit. Show the state of this node:",
        "scripts/gramme --node ann.example:8098 status");
  }

  @Test
  void showsMostSevereProblemFirst() {
    MemberState paused = member("ann", Map.of("transfers", Map.of("paused", true)));
    MemberState wrong = member("bob", Map.of("figures", Map.of("clock_skew_millis", 5_000)));
    assertThat(new Findings(cluster(TWO_DOWN, paused, wrong, CAT_DOWN)).problems())
        .extracting(Problem::severity)
        .containsExactly(Severity.CRITICAL, Severity.WARNING, Severity.INFO);
  }

  @Test
  void advisesKubectlForPods() {
    ClusterState pods =
        new ClusterState(
            NOW,
            List.of(
                member("ann", Map.of("transfers", Map.of("paused", true))),
                member("bob", Condition.NOT_RESPONDING),
                CAT_DOWN),
            Optional.of(TWO_DOWN),
            List.of(),
            Staged.NONE,
            CommandLine.inPod("shop", new NodeId("ann")));
    assertThat(new Findings(pods).problems())
        .extracting(Problem::command)
        .containsExactlyInAnyOrder(
            "kubectl -n shop exec ann -- gramme resume",
            "kubectl -n shop delete pod bob",
            "kubectl -n shop describe pod cat");
  }

  @Test
  void commandsBeginAsInstalled() {
    ClusterState packaged =
        new ClusterState(
            NOW,
            List.of(member("ann", Map.of("transfers", Map.of("paused", true)))),
            Optional.of(WHOLE),
            List.of(),
            Staged.NONE,
            new CommandLine("gramme", " --node ann:8099", ""));
    assertThat(only(packaged).command()).isEqualTo("gramme --node ann:8099 resume");
  }
}
