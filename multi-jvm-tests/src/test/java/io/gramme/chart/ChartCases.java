package io.gramme.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Runs the cases of the chart under a writing client, and then reads all acknowledged writes. */
public final class ChartCases {
  private static final List<String> DEFAULT_RING =
      IntStream.rangeClosed(1, 11).mapToObj(String::valueOf).toList();

  /** A new ring with an own CA, and the upgrades of an open and of a closed ring. */
  private static final List<String> OTHER_RINGS = List.of("tls", "open", "closed");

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
   * @param names the cases to run: from 1 to 11 on a ring with the defaults, and those of {@link
   *     #OTHER_RINGS}; none for all
   */
  public static void main(String[] names) {
    Predicate<String> isWanted = it -> names.length == 0 || List.of(names).contains(it);
    try {
      assertThat(names).isSubsetOf(Iterables.concat(DEFAULT_RING, OTHER_RINGS));
      if (DEFAULT_RING.stream().anyMatch(isWanted))
        new ChartCases(installed(new Release("shop")))
            .run(DEFAULT_RING.stream().filter(isWanted).toList());
      // The image does not know these ids.
      String ids = "ids.runAsUser=12345,ids.runAsGroup=12345,ids.fsGroup=23456";
      if (isWanted.test("tls"))
        new ChartCases(installed(new Release("own").withOwnCa().with(ids)))
            .run(List.of("1", "4", "6"));
      if (isWanted.test("open")) new ChartCases(Upgrades.openRing()).run(List.of("12", "13"));
      if (isWanted.test("closed")) new ChartCases(Upgrades.ringWithOwnCa()).run(List.of("14"));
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

  private static Release installed(Release ring) {
    ring.install(3);
    return ring;
  }

  private List<Case> cases() {
    Upgrades upgrades = new Upgrades(ring, client);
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
        new Case(
            "10", "a set-up, the user of the PodMonitor, and the Redis port", this::applySetUp),
        new Case("11", "the backup script and the restore of the manual", this::backUp),
        new Case("12", "an open ring upgrades only with open: true", upgrades::upgradeOpenRing),
        new Case("13", "that ring is closed", upgrades::closeRing),
        new Case("14", "a ring with an own CA upgrades and grows", upgrades::upgradeClosedRing));
  }

  private void run(List<String> wanted) {
    for (Case each : cases()) {
      if (!wanted.contains(each.number())) continue;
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
    String secret = "s".repeat(43);
    Lab.run("kubectl create secret generic users --from-literal SHOP=" + secret);
    Lab.addKind("monitoring.coreos.com", "PodMonitor");
    ring.with("redis=true,setupSecret=users,setup.types.redis.gramme_consistent=true")
        .with("setup.users.shop.secret_env=SHOP,setup.users.shop.grants.redis[0]=get")
        .with("setup.users.shop.grants.redis[1]=put,monitoring.podMonitor=true")
        .with("backupAt=02:30")
        .upgrade(ring.pods().size());
    for (String pod : ring.pods()) {
      String list = "kubectl exec %1$s -- ls /var/lib/gramme/backups/%1$s".formatted(pod);
      Lab.until(pod + " has its first backup", () -> Lab.run(list).contains(".backup"));
    }
    String monitor =
        Lab.run(
            "kubectl get secret %s-monitoring -o go-template='{{.data.user|base64decode}}:{{.data.secret|base64decode}}'"
                .formatted(ring.name()));
    assertThat(ring.getAs(Optional.of(monitor), ring.pod(1), "/metrics").statusCode())
        .isEqualTo(200);

    // The cluster has no proxy for Services, so its name leads to a pod, and this takes the port
    // from the endpoints.
    String port =
        Lab.run(
                "kubectl get endpointslices -l kubernetes.io/service-name=%s -o jsonpath='{.items[0].ports[?(@.name==\"redis\")].port}'"
                    .formatted(ring.name()))
            .strip();
    String service = ring.name() + Lab.DOMAIN;
    String redis =
        "redis-cli --tls --cacert %s -u redis://shop:%s@%s:%s "
            .formatted(ring.authorities(), secret, service, port);
    assertThat(Lab.run(redis + "SET a milk; " + redis + "GET a").lines())
        .containsExactly("OK", "milk");
    // Unlike redis-cli, curl compares the name with the certificate.
    Lab.run(
        "curl -fsS --cacert %s https://%s:8098/health/live".formatted(ring.authorities(), service));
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
    // The manual restores into a new ring, which needs no --force.
    Lab.run(ring.command("secure key") + " >\"$LAB/ring-key\"");
    Lab.run(
        "scripts/gramme restore --force --from \"$LAB/backups\" --into %s:8098 --ring-key-file \"$LAB/ring-key\""
            .formatted(Lab.addressOf(ring.pod(0))));
  }
}
