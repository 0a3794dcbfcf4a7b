package io.gramme.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The cases in which an operator changes a healthy ring. */
record PlannedChanges(Release ring, WritingClient client) {

  private static final String NOT_READY = "This node is not ready";

  void repeatInstallation() {
    String state =
        "kubectl get pods -l app.kubernetes.io/component=node -o jsonpath='{..metadata.uid} {..restartCount}'";
    String before = Lab.run(state);
    client.assertNoFailureDuring(() -> ring.upgrade(3));
    assertThat(Lab.run(state)).isEqualTo(before);
    ring.assertRejectsStrangers();
    assertThat(
            Lab.run(
                ring.command(
                    "resize --shrink-only --timeout 10 " + ring.hostOf("absent") + ":8098")))
        .contains("no ring to shrink");
    // Without the cluster, the chart cannot look its Secret up.
    String render = "helm template " + ring.arguments(3) + " | grep -v '^data: '";
    assertThat(Lab.run(render)).isEqualTo(Lab.run(render));
    String log = Lab.get(Lab.PODS + ring.pod(0) + "/log");
    assertThat(log).doesNotContain("scripts/gramme", "getHostAddress", "Other users can read");
    assertThat(
            log.lines()
                .filter(it -> it.contains(NOT_READY))
                .map(it -> it.substring(it.indexOf(NOT_READY))))
        .isNotEmpty()
        .doesNotHaveDuplicates();
  }

  void updateAndEvict() {
    client.assertNoFailureDuring(() -> {
      List<String> before = processes();
      ring.with("podAnnotations.update=second").upgrade(3);
      assertThat(processes()).doesNotContainAnyElementsOf(before);
      // Only the budget delays the next eviction, as during the drain of several hosts.
      List<String> updated = processes();
      for (String pod : ring.pods()) Lab.until(pod + " is evicted", () -> Lab.evict(pod));
      Lab.until("the last pod has ended", () -> Collections.disjoint(updated, processes()));
      ring.awaitReady();
    });
  }

  /** Ends with five nodes. */
  void resize() {
    List<String> before = processes();
    client.assertNoFailureDuring(() -> {
      for (int size : List.of(5, 3, 5)) ring.upgrade(size);
      resizeWithKill(3, "shrink");
      rollBackGrowth();
      resizeWithKill(5, "resize");
    });
    assertThat(processes()).isEqualTo(before);
    assertThat(Lab.run("kubectl exec " + ring.pod(4) + " -- ls /var/lib/gramme/data").lines())
        .filteredOn(it -> it.startsWith("outdated-"))
        .hasSizeGreaterThanOrEqualTo(2);
  }

  private void resizeWithKill(int size, String job) {
    CompletableFuture<Void> upgrade = CompletableFuture.runAsync(() -> ring.upgrade(size));
    awaitCommit(job);
    Lab.signal("KILL", runningPodOf(job));
    upgrade.join();
  }

  /**
   * The growth times out. Helm deletes its Job only after the leaves, which that Job must not undo.
   */
  private void rollBackGrowth() {
    assertThat(
            Lab.attempt("helm upgrade --no-hooks --wait --timeout 3s " + ring.arguments(5)).exit())
        .isOne();
    assertThat(
            Lab.attempt("helm upgrade --reuse-values " + ring.name() + " packaging/chart").text())
        .contains("would shrink the ring to 3");
    awaitCommit("resize");
    long before = epoch();
    Lab.run("helm rollback --wait --wait-for-jobs --timeout 6m " + ring.name());
    ring.assertMembers();
    assertThat(epoch() - before).as("at most one join and two leaves").isLessThanOrEqualTo(3);
  }

  private long epoch() {
    return Lab.json(ring.get(ring.pod(0), "/admin/ring").body()).required("epoch").asLong();
  }

  private static void awaitCommit(String job) {
    Lab.until(
        "the Job has committed its first change",
        () -> Lab.get(Lab.PODS + runningPodOf(job) + "/log").contains("committed"));
  }

  private static String runningPodOf(String job) {
    return Lab.json(
            Lab.get(
                Lab.PODS
                    + "?fieldSelector=status.phase%3DRunning&labelSelector=app.kubernetes.io/component%3D"
                    + job))
        .requiredAt("/items/0/metadata/name")
        .asText();
  }

  private List<String> processes() {
    return ring.pods().stream().limit(3).map(Lab::processOf).toList();
  }
}
