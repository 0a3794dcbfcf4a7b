package io.gramme.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The cases that begin with the chart and the image of the latest release. */
record Upgrades(Release ring, WritingClient client) {

  static Release openRing() {
    Release ring = new Release("open").withReleasedVersion();
    ring.install(3);
    return ring;
  }

  /** By the manual of that release. */
  static Release ringWithOwnCa() {
    Release ring = new Release("closed").withReleasedVersion().withOwnCa().with("jobs.https=true");
    ring.install(3);
    String secret = ring.addUser("jobs", "observe,operate");
    Lab.run("kubectl create secret generic jobs --from-literal secret=" + secret);
    ring.logIn();
    for (String step : List.of("clients require", "access watch", "access enforce --force"))
      Lab.run(ring.command("secure " + step));
    return ring.with("jobs.user=jobs,jobs.userSecret=jobs");
  }

  void upgradeOpenRing() {
    List<String> before = ring.processes();
    ring.withThisVersion();
    assertThat(Lab.attempt("helm upgrade --wait " + ring.arguments(3)).exit()).isOne();
    assertThat(Lab.run("kubectl logs job/" + ring.name() + "-shrink")).contains("open: true");
    assertThat(ring.processes()).isEqualTo(before);
    client.assertNoFailureDuring(() -> ring.with("open=true").upgrade(3));
    assertThat(ring.processes()).doesNotContainAnyElementsOf(before);
  }

  /** By docs/operate/kubernetes.md. */
  void closeRing() {
    client.assertNoFailureDuring(() -> {
      ring.logIn();
      client.awaitWrites();
      Lab.run(ring.command("secure access watch"));
      String enforce = ring.command("secure access enforce --force");
      String users = Lab.attempt(enforce).text();
      Matcher confirmation = Pattern.compile("--confirm \\w+").matcher(users);
      assertThat(confirmation.find()).as(users).isTrue();
      Lab.run(enforce + " " + confirmation.group());
      ring.assertRejectsStrangers();
      ring.with("open=false").upgrade(3);
    });
    ring.assertRejectsStrangers();
  }

  /** The values of the Jobs' user stay, and a new pod has no users. */
  void upgradeClosedRing() {
    List<String> before = ring.processes();
    client.assertNoFailureDuring(() -> ring.withThisVersion().upgrade(3));
    assertThat(ring.processes()).doesNotContainAnyElementsOf(before);
    client.assertNoFailureDuring(() -> ring.upgrade(4));
    ring.assertRejectsStrangers();
  }
}
