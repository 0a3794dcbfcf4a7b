package io.gramme.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Runs the cases of the chart under a writing client, and then reads all acknowledged writes. */
public final class ChartCases {
  private final Release ring;
  private final WritingClient client;
  private final PlannedChanges changes;

  private record Case(String number, String title, Runnable steps) {}

  private ChartCases(Release ring) {
    this.ring = ring;
    this.client = new WritingClient(ring);
    this.changes = new PlannedChanges(ring, client);
  }

  /**
   * @param numbers the cases to run, from 1 to 11, and {@code tls} for the second half of 8; none
   *     for all
   */
  public static void main(String[] numbers) {
    List<String> wanted = List.of(numbers);
    try {
      if (!wanted.equals(List.of("tls"))) {
        Release plain = new Release("plain");
        plain.install(3);
        new ChartCases(plain).run(wanted);
      }
      if (wanted.isEmpty() || wanted.contains("tls"))
        new ChartCases(secured()).run(List.of("1", "4", "6"));
      System.out.println("The chart passed.");
      System.exit(0);
    } catch (RuntimeException | AssertionError e) {
      e.printStackTrace();
      System.err.println(
          Lab.attempt(
                  "kubectl get pods -o wide; kubectl logs --prefix -l app.kubernetes.io/name=gramme")
              .text());
      System.exit(1);
    }
  }

  private List<Case> cases() {
    Accidents accidents = new Accidents(ring, client);
    return List.of(
        new Case("1", "install, and upgrade without a change", changes::repeatInstallation),
        new Case("2", "all pods are deleted", accidents::deleteAllPods),
        new Case(
            "3", "pods exchange addresses, also with another ring", accidents::exchangeAddresses),
        new Case("4", "update and evictions without a failed request", changes::updateAndEvict),
        new Case("5", "pod 0 loses its volume, also alone", accidents::loseVolume),
        new Case(
            "6", "sizes 5, 3, 5; then with killed Jobs, a timeout and a rollback", changes::resize),
        new Case(
            "7", "a smaller size without a member; kubectl scale", accidents::shrinkWithoutMember),
        new Case("8", "uninstall, and install on the same volumes", this::reinstall),
        new Case(
            "9", "pod 0 is paused before an upgrade, and during one", accidents::pauseDuringUpdate),
        new Case("10", "a set-up, and the Redis port of the Service", this::applySetUp),
        new Case("11", "the backup script of the manual", this::backUp));
  }

  private void run(List<String> wanted) {
    List<Case> cases = cases();
    assertThat(wanted)
        .filteredOn(it -> !it.equals("tls"))
        .isSubsetOf(cases.stream().map(Case::number).toList());
    for (Case each : cases) {
      if (!wanted.isEmpty() && !wanted.contains(each.number())) continue;
      long start = System.nanoTime();
      each.steps().run();
      ring.assertMembers();
      client.awaitWrites();
      System.out.printf(
          "%s %s. %s: %d s; %s%n",
          ring.name(),
          each.number(),
          each.title(),
          Duration.ofNanos(System.nanoTime() - start).toSeconds(),
          client);
    }
    System.out.println(ring.name() + ": " + client.finish());
    ring.uninstall();
  }

  /** While a member is down, no other may stop. The uninstall must not wait for it. */
  private void reinstall() {
    Lab.hold(ring.pod(2));
    var log = CompletableFuture.supplyAsync(() -> Lab.run("kubectl logs -f " + ring.pod(0)));
    ring.uninstall();
    assertThat(log.join()).contains("The node stops, because the Service");
    Lab.startAll();
    ring.install(ring.pods().size());
  }

  private void applySetUp() {
    Lab.run("kubectl create secret generic users --from-literal SHOP=" + "s".repeat(43));
    ring.with("redis=true,setupSecret=users,setup.types.redis.gramme_consistent=true")
        .with("setup.users.shop.secret_env=SHOP,setup.users.shop.grants.redis[0]=get")
        .upgrade(ring.pods().size());
    assertThat(Lab.run(ring.command("user list"))).containsPattern("shop .* get +redis");

    // The cluster has no proxy for Services, so this takes an address and the port from the
    // endpoints.
    String port =
        Lab.run(
                "kubectl get endpointslices -l kubernetes.io/service-name=%s -o jsonpath='{.items[0].ports[?(@.name==\"redis\")].port}'"
                    .formatted(ring.name()))
            .strip();
    String replies =
        Lab.run(
            "exec 3<>/dev/tcp/%s/%s; printf '%%s\\r\\n' '*3' '$3' SET '$1' a '$4' milk '*2' '$3' GET '$1' a >&3; timeout 30 head -n 3 <&3"
                .formatted(ring.ready().get(0).address(), port));
    assertThat(replies.lines()).containsExactly("+OK", "$4", "milk");
  }

  /** A function that unpacks each archive stands in for the upload. */
  private void backUp() {
    Lab.run(
        """
        mkdir "$LAB/backups"
        rclone() { tar -C "$LAB/backups" -xf -; }
        . <(sed s/shop/%s/g examples/operate/kubernetes-backup.sh)
        """
            .formatted(ring.name()));
    assertThat(Lab.run("scripts/gramme backup verify \"$LAB/backups\"")).contains(ring.pods());
  }

  /** A ring with TLS and enforced grants, under an id that the image does not know. */
  private static Release secured() {
    Release ring = new Release("secure");
    String cert = "scripts/gramme cert %s --dir \"$LAB/ca\"";
    Lab.run(cert.formatted("ca"));
    StringBuilder files = new StringBuilder("ca.pem");
    for (int number = 0; number < 5; number++) {
      String pod = ring.pod(number);
      Lab.run(cert.formatted("node " + pod + " --address " + ring.hostOf(pod)));
      files.append(",%1$s.key=nodes/%1$s/node.key,%1$s.pem=nodes/%1$s/node.pem".formatted(pod));
    }
    Lab.run("cd \"$LAB/ca\"; kubectl create secret generic tls --from-file " + files);
    ring.trust(Lab.FOLDER.resolve("ca/ca.pem"));
    ring.with(
            "tlsSecret=tls,jobs.https=true,ids.runAsUser=12345,ids.runAsGroup=12345,ids.fsGroup=23456")
        .install(3);

    Lab.run(
        "kubectl create secret generic jobs --from-literal secret="
            + addUser(ring, "jobs", "observe,operate"));
    String secret = addUser(ring, "tester", "get,put,secure");
    for (String step : List.of("clients require", "access watch", "access enforce --force"))
      Lab.run(ring.command("secure " + step));
    assertThat(ring.get(ring.pod(0), "/buckets/b/keys/k").statusCode()).isEqualTo(401);
    ring.logIn("tester", secret);
    ring.with("jobs.user=jobs,jobs.userSecret=jobs").upgrade(3);
    return ring;
  }

  private static String addUser(Release ring, String name, String permissions) {
    String secret =
        Lab.json(Lab.run(ring.command("user add --json " + name))).required("secret").asText();
    Lab.run(ring.command("grant " + name + " " + permissions + " on any"));
    return secret;
  }
}
