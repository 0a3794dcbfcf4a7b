package io.gramme.cli.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRunner;
import org.junit.jupiter.api.Test;

class ConsistencyViewTest {

  private final CommandRunner runner = CommandRunner.withTwoMembers();

  @Test
  void weighsMembersByTheirSamples() {
    runner.nodes.respond("GET h1:8098/admin/consistency", 200, shares(300, "0.4,0.2"));
    runner.nodes.respond("GET h2:1/admin/consistency", 200, shares(100, "0.0,0.0"));
    assertThat(runner.run("consistency")).isZero();
    assertThat(runner.out().lines().skip(1))
        .containsExactly("n_val  r  w  0 ms    10 ms", "    3  1  2  30.0 %  15.0 %");
  }

  @Test
  void saysThatThereAreNoSamples() {
    for (String node : new String[] {"h1:8098", "h2:1"})
      runner.nodes.respond("GET " + node + "/admin/consistency", 200, "{\"by_n_val\":[]}");
    assertThat(runner.run("consistency")).isZero();
    assertThat(runner.out()).startsWith("There are no samples yet");
  }

  private static String shares(int samples, String stale) {
    return """
    {"after_millis":[0,10],"by_n_val":[{"n_val":3,"reads":%d,"writes":1000,
     "quorums":[{"r":1,"w":2,"stale":[%s]}]}]}\
    """
        .formatted(samples, stale);
  }
}
