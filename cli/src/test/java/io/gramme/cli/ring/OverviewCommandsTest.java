package io.gramme.cli.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRunner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OverviewCommandsTest {

  private static final String OVERVIEW = "GET h1:8098/admin/overview";
  private static final String MEMBERS =
      "'members':[{'id':'n1','http':'h1:8098','state':'up','answered':true,'partitions':32,"
          + "'disk_used_bytes':21000000,'disk_free_bytes':81000000000,'read_p99_micros':1234,"
          + "'write_p99_micros':0,'hints_waiting':0,'version':'0.2'},"
          + "{'id':'n2','http':'h2:8098','state':'unreachable','answered':false,'partitions':32,"
          + "'hints_waiting':7}]";

  private final CommandRunner runner = new CommandRunner();

  private void respond(String problems, String more) {
    String tree =
        "{'headline':'1 of 2 members is up.','time_millis':65000,'problems':["
            + problems
            + "],"
            + MEMBERS
            + more
            + "}";
    runner.nodes.respond(OVERVIEW, 200, tree.replace('\'', '"'));
  }

  private static String problem(String severity) {
    return ("{'severity':'%s','text':'n2 is unreachable.','effect':'Clients wait.',"
            + "'advice':'Start it:','command':'scripts/gramme start','since_millis':5000}")
        .formatted(severity);
  }

  @Test
  void statusShowsProblemsAndMembers() {
    respond(problem("warning"), "");
    assertThat(runner.run("status", "--cluster")).isEqualTo(1);
    assertThat(runner.out().lines())
        .containsExactly(
            "1 of 2 members is up.",
            "",
            "WARNING: n2 is unreachable. (for 1 min 0 s)",
            "  Clients wait.",
            "  Start it:",
            "    scripts/gramme start",
            "",
            "member  state        partitions   disk   free  read p99  write p99  hints waiting"
                + "  version  address",
            "n1      up                   32  21 MB  81 GB  1.2 ms            -              0"
                + "      0.2  h1:8098",
            "n2      unreachable          32      -      -  -                 -              7"
                + "        -  h2:8098");
    assertThat(runner.err()).isEmpty();
  }

  @Test
  void statusShowsWorkInProgress() {
    String receiver =
        "{'to':'n3','partitions':4,'partitions_left':3,'bytes':1000,'bytes_total':9000,"
            + "'eta_seconds':61}";
    respond(
        "",
        ",'transfers':{'receivers':["
            + receiver
            + "]},'backups':[{'member':'n1','bytes':2000,'bytes_total':3000,'eta_seconds':null}],"
            + "'imports':[{'member':'n2','partitions':3,'partitions_total':8,'eta_seconds':5}]");
    runner.run("status", "--cluster");
    assertThat(runner.out())
        .endsWith(
            "n3 has received 1 of 4 partitions, 1.0 kB of 9.0 kB, about 1 min 1 s left.\n"
                + "n1 is being backed up, 2.0 kB of 3.0 kB.\n"
                + "n2 has imported 3 of 8 partitions of a backup, about 5 s left.\n");
  }

  @Test
  void informationIsNoReasonToAct() {
    respond(problem("info"), "");
    assertThat(runner.run("status", "--cluster")).isZero();
  }

  @Test
  void printsSameExitCodeWithJson() {
    respond(problem("critical"), "");
    assertThat(runner.run("status", "--cluster", "--json")).isEqualTo(1);
    assertThat(runner.out()).startsWith("{").contains("\"severity\" : \"critical\"");
  }

  @Test
  void returnsThreeWhenNodeDoesNotAnswer() {
    assertThat(runner.run("status", "--cluster")).isEqualTo(3);
  }

  @Test
  void watchNeedsCluster() {
    assertThat(runner.run("status", "--watch")).isEqualTo(2);
    assertThat(runner.err()).contains("--watch needs --cluster");
  }

  @Test
  void upgradeCheckReturnsZeroWhenNodeCanStop() {
    respond(
        "", ",'asked':'n1','stop_check':{'can_stop':true,'reasons':[],'warnings':['Some fail.']}");
    assertThat(runner.run("upgrade-check")).isZero();
    assertThat(runner.out()).isEqualTo("You can stop n1 now.\nWarning: Some fail.\n");
  }

  @ParameterizedTest
  @CsvSource({
    "0.6.0, 10.0.0.11, off,     1",
    "0.6.0, 10.0.0.11, watch,   1",
    "0.6.0, 10.0.0.11, enforce, 0",
    "0.6.0, 127.0.0.1, off,     0",
    "0.6.0, [::1],     off,     0",
    "0.7.0, 10.0.0.11, off,     0"
  })
  void upgradeCheckStopsOpenRingOfReleaseOnNetwork(
      String version, String host, String access, int exit) {
    String node = host + ":8098";
    String tree =
        "{'asked':'n1','stop_check':{'can_stop':true},'members':[{'id':'n1','http':'%s','state':'up','answered':true,'version':'%s'}]}"
            .formatted(node, version);
    runner.nodes.respond("GET " + node + "/admin/overview", 200, tree.replace('\'', '"'));
    runner.nodes.respond("GET " + node + "/admin/security", 200, "{\"access\":\"" + access + "\"}");

    assertThat(runner.run("upgrade-check", "--node", node)).isEqualTo(exit);
    assertThat(runner.out().contains("GRAMME_OPEN=true")).isEqualTo(exit == 1);
    assertThat(runner.run("upgrade-check", "--node", node, "--open")).isZero();
  }

  @Test
  void upgradeCheckReturnsOneWithReasons() {
    respond(
        "",
        ",'asked':'n1','stop_check':{'can_stop':false,'reasons':['2 hints wait.'],'warnings':[]}");
    assertThat(runner.run("upgrade-check")).isEqualTo(1);
    assertThat(runner.out()).isEqualTo("Do not stop n1 now:\n  2 hints wait.\n");
  }

  @Test
  void upgradeCheckAcceptsUnavoidableFailuresOnRequest() {
    String check =
        ",'asked':'n1','stop_check':{'can_stop':false,'can_stop_with_failures':%s,'reasons':['Writes fail.'],'warnings':[]}";
    respond("", check.formatted(true));
    assertThat(runner.run("upgrade-check", "--accept-failures")).isZero();
    assertThat(runner.out()).isEqualTo("You can stop n1 now.\nWarning: Writes fail.\n");
    assertThat(runner.run("upgrade-check")).isEqualTo(1);
    respond("", check.formatted(false));
    assertThat(runner.run("upgrade-check", "--accept-failures")).isEqualTo(1);
  }

  @Test
  void statusOfReadyNodeNamesProblemsOfItsCluster() {
    runner.nodes.respond(
        "GET h1:8098/internal/self", 200, "{\"id\":\"n1\",\"http\":\"h1:8098\",\"ring_epoch\":1}");
    runner.nodes.respond("GET h1:8098/health/ready", 200, "{}");
    assertThat(runner.run("status")).isZero();
    respond("{'severity':'critical','text':'n2 is down.','effect':'Writes fail.'}", "");
    assertThat(runner.run("status")).isZero();
    assertThat(runner.out())
        .endsWith("cluster  1 of 2 members is up.\n  n2 is down. Writes fail.\n");
  }
}
