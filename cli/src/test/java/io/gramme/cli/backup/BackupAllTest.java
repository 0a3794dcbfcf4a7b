package io.gramme.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.Gramme;
import io.gramme.cli.RecordedNodes;
import io.gramme.cli.session.NodeSession;
import io.gramme.service.backup.Backups;
import io.gramme.service.backup.run.MemberBackup;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The command {@code backup --all} in a ring of n1, n2 and n3. */
class BackupAllTest {

  private static final String COVERAGE = "{\"coverage\":{\"sentences\":[\"All is covered.\"]}}";

  private final RecordedNodes nodes = new RecordedNodes();
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @BeforeEach
  void setMembers() {
    nodes.respond(
        "GET h1:1/admin/members",
        200,
        """
        [{"id":"n1","http":"advertised:1","self":true},
         {"id":"n2","http":"h2:1"},
         {"id":"n3","http":"h3:1"}]\
        """);
  }

  @Test
  void returnsZeroWhenEveryMemberHasBackup() {
    for (int i = 1; i <= 3; i++) endsWith(i, done("n" + i, i == 2));
    nodes.respond(
        "GET h1:1/admin/backups?of=n1,n2,n3&unrepaired=n2&unfilled=n1,n2,n3", 200, COVERAGE);
    assertThat(run("backup", "--all")).isZero();
    assertThat(out.toString()).endsWith("3 of 3 members have a backup.\nAll is covered.\n");
    assertThat(
            nodes.requests().stream()
                .filter(each -> each.startsWith("POST"))
                .map(each -> each.split(" ")[2])
                .distinct())
        .singleElement()
        .asString()
        .startsWith("{\"run\":");
  }

  @Test
  void claimsNoCoverageWhenRingChangesBetweenBackups() {
    for (int i = 1; i <= 3; i++)
      endsWith(i, done("n" + i, false).replace("}", ",\"epoch\":" + i + "}"));
    nodes.respond(
        "GET h1:1/admin/backups?of=n1,n2,n3&unrepaired=&unfilled=n1,n2,n3", 200, COVERAGE);
    run("backup", "--all", "--keep", "1");
    assertThat(out.toString()).contains("backup verify").doesNotContain("All is covered.");
    assertThat(err.toString()).contains("partitions are in transfer");
    assertThat(posts()).noneMatch(each -> each.contains("/prune"));
  }

  @Test
  void failsAndDeletesNothingWhenRestoredMembersHaveNotAgreedOnTheirRing() {
    for (int i = 1; i <= 3; i++)
      endsWith(i, done("n" + i, false).replace("}", ",\"ring_id\":\"" + i / 2 + "\"}"));
    nodes.respond(
        "GET h1:1/admin/backups?of=n1,n2,n3&unrepaired=&unfilled=n1,n2,n3", 200, COVERAGE);

    assertThat(run("backup", "--all", "--keep", "1")).isEqualTo(1);

    assertThat(out.toString()).doesNotContain("All is covered.");
    assertThat(err.toString()).contains("cannot be restored together");
    assertThat(posts()).noneMatch(each -> each.contains("/prune"));
  }

  @Test
  void distinguishesNewMemberFromOneThatHasLostData() {
    endsWith(1, done("n1", false));
    endsWith(2, done("n2", true));
    endsWith(3, done("n3", true).replace("}", ",\"receiving\":true}"));
    run("backup", "--all");
    assertThat(err.toString())
        .contains("h2:1 has lost data", "h3:1 is new, and is still receiving")
        .doesNotContain("h3:1 has lost data");
  }

  @Test
  void continuesAfterMemberThatDoesNotRespond() {
    endsWith(1, done("n1", false).replace("}", ",\"replicas_filled\":true}"));
    endsWith(3, done("n3", false));
    nodes.respond("GET h1:1/admin/backups?of=n1,n3&unrepaired=&unfilled=n3", 200, "{}");
    nodes.respond("GET h3:1/admin/backups?of=n1,n3&unrepaired=&unfilled=n3", 200, COVERAGE);
    assertThat(run("backup", "--all", "--keep", "7")).isEqualTo(3);
    assertThat(out.toString()).contains("/b/n1/", "/b/n3/", "2 of 3 members", "All is covered.");
    assertThat(err.toString()).contains("h2:1 (n2): The node at h2:1 does not answer");
    assertThat(nodes.requests()).noneMatch(each -> each.contains("keep"));
    assertThat(nodes.requests()).noneMatch(each -> each.startsWith("POST h2:1"));
  }

  @Test
  void asksUnfilledMemberAndNamesOnlyThoseThatDifferFromIt() {
    String filled = ",\"replicas_filled\":%s,\"filled_digest\":\"%s\"}";
    endsWith(1, done("n1", false).replace("}", filled.formatted(true, "a")));
    endsWith(2, done("n2", false).replace("}", filled.formatted(false, "b")));
    endsWith(3, done("n3", false).replace("}", filled.formatted(false, "b")));
    nodes.respond("GET h2:1/admin/backups?of=n1,n2,n3&unrepaired=&unfilled=", 200, COVERAGE);
    run("backup", "--all");
    endsWith(3, done("n3", false).replace("}", filled.formatted(false, "c")));
    nodes.respond("GET h2:1/admin/backups?of=n1,n2,n3&unrepaired=&unfilled=n3", 200, COVERAGE);
    run("backup", "--all");
    assertThat(
            nodes.requests().stream()
                .filter(each -> each.contains("?of="))
                .map(each -> each.split(" ")[1]))
        .containsExactly(
            "h2:1/admin/backups?of=n1,n2,n3&unrepaired=&unfilled=",
            "h2:1/admin/backups?of=n1,n2,n3&unrepaired=&unfilled=n3");
  }

  @Test
  void failsWhenMemberRestartsOrAnotherNodeHasItsAddress() {
    endsWith(1, "{\"state\":\"none\"}");
    endsWith(2, done("stranger", false));
    endsWith(3, done("n3", false));
    assertThat(run("backup", "--all")).isEqualTo(1);
    assertThat(err.toString()).contains("(n1): the node has restarted", "(n2): another node");
    assertThat(out.toString()).contains("1 of 3 members", "No member reports which partitions");
  }

  @Test
  void startsNoBackupInAnotherRingAtAdvertisedAddress() {
    for (int i = 1; i <= 3; i++) endsWith(i, done("n" + i, false));
    nodes.moveToOtherRing("h2:1");

    assertThat(run("backup", "--all")).isEqualTo(3);

    assertThat(err.toString()).contains("h2:1 does not confirm");
    assertThat(nodes.requests()).noneMatch(each -> each.startsWith("POST h2:1"));
  }

  @Test
  void failsWhenMembersAreUnknown() {
    endsWith(1, done("n1", false));
    nodes.respond("GET h1:1/admin/members", 403, "needs observe");
    assertThat(run("backup", "--all")).isEqualTo(1);
    nodes.respond("GET h1:1/admin/members", 200, "[]");
    assertThat(run("backup", "--all")).isEqualTo(3);
    assertThat(err.toString()).contains("needs observe", "has no ring");
  }

  @Test
  void stopsWaitingForBackupWithoutProgress() {
    endsWith(1, "{\"state\":\"running\",\"bytes\":5,\"folder\":\"/b/n1\"}");
    MemberBackup member =
        new MemberBackup("n1", new SessionLink(new NodeSession(nodes, "h1:1")), Duration.ZERO);
    assertThat(member.run(0, Optional.empty(), progress -> {}).reason())
        .contains("no progress", "/b/n1");
  }

  @Test
  void deletesOldBackupsAfterAllMembersHaveNewOne() {
    for (int i = 1; i <= 3; i++) endsWith(i, done("n" + i, false));
    assertThat(run("backup", "--all", "--keep", "7")).isZero();
    assertThat(posts()).as("while no member reports the coverage").hasSize(3);
    assertThat(err.toString()).contains("all old backups stay");

    nodes.requests().clear();
    reportCompleteCoverage();

    assertThat(run("backup", "--all", "--keep", "7")).isZero();

    assertThat(posts())
        .extracting(each -> each.contains("\"keep\":7"))
        .containsExactly(false, false, false, true, true, true);
  }

  @Test
  void repeatsBackupsOnlyIfHintIsDeliveredMeanwhile() {
    for (int i = 1; i <= 3; i++) endsWith(i, done("n" + i, false));
    nodes.respond("GET h3:1/admin/hints", 200, "{\"counted\":true,\"hints\":1}");
    assertThat(run("backup", "--all")).isZero();
    assertThat(posts()).filteredOn(each -> each.contains("\"run\"")).hasSize(3);

    nodes.respondLater(
        "GET h3:1/admin/hints",
        "{\"counted\":true,\"hints\":1,\"targets\":{\"n1\":{\"delivered\":1}}}");
    assertThat(run("backup", "--all")).isZero();
    assertThat(posts()).filteredOn(each -> each.contains("\"run\"")).hasSize(3 + 6);
  }

  @Test
  void recordsCompleteRunAlsoWithoutKeep() {
    reportCompleteCoverage();
    for (int i = 1; i <= 3; i++) endsWith(i, done("n" + i, false));

    assertThat(run("backup", "--all")).isZero();

    assertThat(posts())
        .filteredOn(each -> each.contains("/prune"))
        .hasSize(3)
        .allMatch(each -> each.endsWith("\"keep\":" + Backups.MAX_KEPT + "}"));
  }

  @Test
  void failsAndDeletesNothingIfHintsMayMoveInEachPass() {
    for (int i = 1; i <= 3; i++) endsWith(i, done("n" + i, false));
    nodes.respond("GET h3:1/admin/hints", 503, "busy");

    assertThat(run("backup", "--all", "--keep", "1")).isOne();

    assertThat(posts()).hasSize(9).noneMatch(each -> each.contains("keep"));
  }

  private List<String> posts() {
    return nodes.requests().stream().filter(each -> each.startsWith("POST")).toList();
  }

  private void endsWith(int member, String state) {
    String address = "h" + member + ":1";
    nodes
        .respond("GET " + address + "/stats", 200, "{}")
        .respond("GET " + address + "/admin/hints", 200, "{\"counted\":true}")
        .respond("POST " + address + "/admin/backups/prune", 200, "{\"pruned\":2}")
        .respond("POST " + address + "/admin/backups", 200, "{}")
        .respond("GET " + address + "/admin/backups", 200, state);
  }

  private static String done(String id, boolean isUnrepaired) {
    return "{\"state\":\"done\",\"folder\":\"/b/%s\",\"repair_pending\":%s}"
        .formatted(id, isUnrepaired);
  }

  private CommandLine line() {
    CommandLine line = new Gramme(nodes, "h1:1").commandLine();
    return line.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
  }

  private int run(String... arguments) {
    return line().execute(arguments);
  }

  private void reportCompleteCoverage() {
    nodes.respond(
        "GET h1:1/admin/backups?of=n1,n2,n3&unrepaired=&unfilled=n1,n2,n3",
        200,
        "{\"coverage\":{\"complete\":true}}");
  }
}
