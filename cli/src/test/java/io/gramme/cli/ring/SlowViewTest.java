package io.gramme.cli.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRunner;
import org.junit.jupiter.api.Test;

class SlowViewTest {

  private final CommandRunner runner = CommandRunner.withTwoMembers();

  @Test
  void showsLatestRequestsOfAllMembersFirst() {
    runner.nodes.respond("GET h1:8098/admin/slow", 200, requests("1000", "read", "mailbox", false));
    runner.nodes.respond("GET h2:1/admin/slow", 200, requests("2000", "write", "disk", true));
    assertThat(runner.run("slow")).isZero();
    assertThat(runner.out().lines().skip(1).map(line -> line.replaceAll("  .* h .* min", "  -")))
        .containsExactly(
            "n2  -  write, refused  default  45  peer n3 31, disk 14",
            "n1  -  read            default  45  peer n3 31, mailbox 14");
  }

  @Test
  void reportsThatNoRequestWasSlow() {
    for (String node : new String[] {"h1:8098", "h2:1"})
      runner.nodes.respond("GET " + node + "/admin/slow", 200, "{\"requests\":[]}");
    assertThat(runner.run("slow")).isZero();
    assertThat(runner.out()).isEqualTo("No request was slow.\n");
  }

  private static String requests(String at, String operation, String wait, boolean isRefused) {
    return "{\"requests\":[{\"at_millis\":%s,\"operation\":\"%s\",\"type\":\"default\","
            .formatted(at, operation)
        + "\"refused\":%s,\"took_millis\":45.2,\"slowest_peer\":\"n3\",".formatted(isRefused)
        + "\"waited_millis\":{\"%s\":14.1,\"peer\":31.1}}]}".formatted(wait);
  }
}
