package io.gramme.cli.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRunner;
import org.junit.jupiter.api.Test;

class BackgroundViewTest {

  private final CommandRunner runner = CommandRunner.withTwoMembers();

  @Test
  void showsHintsOfAllMembersInOneTable() {
    runner.nodes.respond(
        "GET h1:8098/admin/hints",
        200,
        "{\"hints\":3,\"targets\":{\"n3\":{\"hints\":3,\"bytes\":4200,\"oldest_since_millis\":0,"
            + "\"delivering\":true,\"last_error\":\"away\"},\"n4\":{\"hints\":0}},"
            + "\"partitions_pending_repair\":{\"n3\":[4,9]}}");
    runner.nodes.respond("GET h2:1/admin/hints", 200, "{\"hints\":0,\"targets\":{}}");
    assertThat(runner.run("hints")).isZero();
    assertThat(runner.out())
        .isEqualTo(
            "at  for  hints   bytes  oldest  delivering  last error\n"
                + "n1  n3       3  4.2 kB       -  yes         away\n"
                + "n1 has 2 partitions to repair with n3.\n");
  }

  @Test
  void namesMembersWithoutHintsWhileAnotherIsDown() {
    runner.nodes.respond("GET h1:8098/admin/hints", 200, "{\"hints\":0,\"targets\":{}}");
    assertThat(runner.run("hints")).isEqualTo(3);
    assertThat(runner.out().lines())
        .containsExactly("No hints are kept at n1.", "n2: The node at h2:1 does not answer");
  }

  @Test
  void failsAndNamesFieldWhenResponseIsInvalid() {
    runner.nodes.respond("GET h1:8098/admin/hints", 200, "{\"hints\":\"many\"}");
    runner.nodes.respond("GET h2:1/admin/hints", 200, "{\"hints\":0}");
    assertThat(runner.run("hints")).isOne();
    assertThat(runner.err()).contains("the field \"hints\" is invalid");
  }

  @Test
  void endsWatchWhenNoHintsRemain() {
    for (String node : new String[] {"h1:8098", "h2:1"})
      runner.nodes.respond("GET " + node + "/admin/hints", 200, "{\"hints\":0,\"targets\":{}}");
    assertThat(runner.run("hints", "--watch")).isZero();
    assertThat(runner.out()).isEqualTo("No hints are kept.\n");
  }

  @Test
  void showsAntiEntropyOfReachableMembersAndErrorsOfOthers() {
    runner.nodes.respond(
        "GET h1:8098/admin/anti-entropy",
        200,
        "{\"running\":1,\"partitions_unverified\":[3],\"totals\":{\"sessions\":7,"
            + "\"keys_compared\":52,\"bytes_sent\":1200},\"tombstones\":{\"count\":2},"
            + "\"admission\":{\"slices_per_second\":2000,\"reason\":\"idle\"}}");
    assertThat(runner.run("anti-entropy")).isEqualTo(3);
    assertThat(runner.out().lines().skip(1))
        .containsExactly(
            "n1          1           1         7        52  1.2 kB           2      2000  idle",
            "n2: The node at h2:1 does not answer");
  }

  @Test
  void endsWatchWhenAllPartitionsAreSettled() {
    for (String node : new String[] {"h1:8098", "h2:1"})
      runner.nodes.respond("GET " + node + "/admin/transfers", 200, "{\"transfers\":[]}");
    runner.nodes.respond("GET h1:8098/admin/ring", 200, "{\"stages\":{\"pending\":0,\"joint\":0}}");
    assertThat(runner.run("transfers", "--watch")).isZero();
    assertThat(runner.out()).isEqualTo("Nothing moves.\n");
  }
}
