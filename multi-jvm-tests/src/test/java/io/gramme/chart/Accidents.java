package io.gramme.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ObjectArrays;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** The cases in which pods, addresses or volumes are lost. */
record Accidents(Release ring, WritingClient client) {

  void deleteAllPods() {
    for (int age : List.of(0, 30)) {
      Lab.delayNames(age);
      Lab.delete(ring.pods());
      for (String pod : ring.pods())
        Lab.until(
            pod + " and its name are back",
            () ->
                InetAddress.getByName(ring.hostOf(pod)).getHostAddress().equals(Lab.addressOf(pod))
                    && ring.get(pod, "/health/ready").statusCode() == 200);
      long start = System.nanoTime();
      for (String pod : ring.pods())
        Lab.until(
            pod + " reads all replicas",
            () -> ring.get(pod, client.firstKey() + "?r=3&pr=3").statusCode() == 200);
      Duration time = Duration.ofNanos(System.nanoTime() - start);
      System.out.printf(
          "   with names of %d s ago, reads work after %d ms%n", age, time.toMillis());
      assertThat(time).isLessThanOrEqualTo(Duration.ofSeconds(10));
      ring.awaitReady();
    }
    Lab.delayNames(0);
  }

  void exchangeAddresses() {
    Release other = new Release("other").with("allowFewerReplicas=true");
    other.install(1);
    String first = Lab.addressOf(ring.pod(1));
    String second = Lab.addressOf(ring.pod(2));
    Lab.delayNames(30);
    Lab.hold(ring.pod(1), ring.pod(2), other.pod(0));
    Lab.startAt(ring.pod(1), second);
    Lab.startAt(ring.pod(2), first);
    Lab.until(
        "the old names have expired",
        () -> InetAddress.getByName(ring.hostOf(ring.pod(2))).getHostAddress().equals(first));
    ring.assertMembers();
    client.awaitWrites();

    Lab.hold(ring.pod(2));
    Lab.startAt(other.pod(0), first);
    other.awaitReady();
    client.awaitWrites();
    other.assertMembers();
    assertThat(other.get(other.pod(0), "/buckets?buckets=true").body())
        .isEqualTo("{\"buckets\":[]}");
    Lab.delayNames(0);
    Lab.startAll();
    other.uninstall();
  }

  void loseVolume() {
    String root = self().path("ring_root").asText();
    replaceVolume();
    Lab.startAll();
    assertFilledWhenReady(root);

    replaceVolume(ring.pod(1), ring.pod(2));
    Lab.start(ring.pod(0));
    Lab.until("the empty node runs", () -> self().has("ring_epoch"));
    String members =
        ring.pods().stream().map(it -> ring.hostOf(it) + ":8098").collect(Collectors.joining(" "));
    assertThat(Lab.attempt(ring.command("resize --timeout 3 " + members)).text())
        .contains("not resized");
    assertThat(self().path("ring_epoch").asInt()).isZero();
    assertThat(ring.ready()).isEmpty();
    Lab.startAll();
    assertFilledWhenReady(root);
  }

  private void replaceVolume(String... alsoStopped) {
    Lab.run("kubectl delete --wait=false pvc data-" + ring.pod(0));
    Lab.hold(ObjectArrays.concat(ring.pod(0), alsoStopped));
  }

  private void assertFilledWhenReady(String root) {
    Lab.until(
        "the first pod is ready",
        () -> ring.ready().stream().anyMatch(it -> it.pod().equals(ring.pod(0))));
    assertThat(
            Lab.json(ring.get(ring.pod(0), "/admin/anti-entropy").body())
                .required("partitions_unverified"))
        .isEmpty();
    assertThat(self().path("ring_root").asText()).isEqualTo(root);
    ring.awaitReady();
  }

  private JsonNode self() {
    return Lab.json(ring.getAsOperator(ring.pod(0), "/internal/self").body());
  }

  void shrinkWithoutMember() {
    if (ring.pods().size() < 5) ring.upgrade(5);
    List<String> before = ring.processes();
    Lab.signal("STOP", ring.pod(4));
    awaitUnreachable(4);
    assertThat(Lab.attempt("helm upgrade --wait " + ring.arguments(3)).exit()).isOne();
    assertThat(Lab.run("kubectl logs job/" + ring.name() + "-shrink"))
        .contains(ring.pod(4) + " is to leave, but is unreachable");
    assertThat(ring.processes()).isEqualTo(before);
    Lab.signal("CONT", ring.pod(4));
    ring.assertMembers();

    String scale = "kubectl scale statefulset " + ring.name() + " --replicas ";
    Lab.run(scale + 1);
    for (int pod = 1; pod < 5; pod++) awaitUnreachable(pod);
    assertThat(Lab.attempt(ring.command("status --cluster")).text()).contains(ring.pods());
    Lab.run(scale + 5);
  }

  /** The hook guards the start of an update, and each pod its own stop. */
  void pauseDuringUpdate() {
    if (ring.pods().size() > 3) ring.upgrade(3);
    ring.with("podAnnotations.update=paused");
    client.avoid(
        ring.pod(0),
        () ->
            client.assertNoFailureDuring(() -> {
              pauseBeforeUpdate();
              pauseAfterFirstRestart();
            }));
  }

  private void pauseBeforeUpdate() {
    List<String> before = ring.processes();
    Lab.signal("STOP", ring.pod(0));
    assertThat(Lab.attempt("helm upgrade --wait " + ring.arguments(3)).exit()).isOne();
    assertThat(Lab.run("kubectl logs job/" + ring.name() + "-shrink"))
        .contains("not ready for an update", ring.hostOf(ring.pod(0)) + ":8098 is down");
    assertThat(Lab.attempt("kubectl exec " + ring.pod(1) + " -- gramme status --cluster").text())
        .contains("kubectl -n default describe pod " + ring.pod(0))
        .doesNotContain("gramme start");
    assertThat(ring.processes()).isEqualTo(before);
    Lab.signal("CONT", ring.pod(0));
    ring.awaitReady();
  }

  /** The gate holds the update after the last pod, so that the pause precedes the next stop. */
  private void pauseAfterFirstRestart() {
    String last = Lab.processOf(ring.pod(2));
    String middle = Lab.processOf(ring.pod(1));
    String gate =
        "kubectl patch statefulset %s -p '{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"partition\":%d}}}}'";
    Lab.run(gate.formatted(ring.name(), 2));
    Lab.run("helm upgrade " + ring.arguments(3));
    Lab.until(
        "the last pod has caught up",
        () ->
            !Lab.processOf(ring.pod(2)).equals(last)
                && ring.get(ring.pod(2), "/health/settled").statusCode() == 200);
    Lab.signal("STOP", ring.pod(0));
    Lab.run(gate.formatted(ring.name(), 0));
    Lab.until(
        "the next pod has waited for 30 seconds",
        () -> Lab.get(Lab.PODS + ring.pod(1) + "/log").split("stop of this node waits").length > 2);
    assertThat(Lab.processOf(ring.pod(1))).isEqualTo(middle);
    Lab.signal("CONT", ring.pod(0));
    Lab.run("kubectl rollout status statefulset/" + ring.name());
    assertThat(Lab.processOf(ring.pod(1))).isNotEqualTo(middle);
  }

  private void awaitUnreachable(int pod) {
    Lab.until(
        ring.pod(pod) + " is unreachable",
        () ->
            Lab.json(ring.get(ring.pod(0), "/admin/members").body())
                .valueStream()
                .anyMatch(it ->
                    it.path("id").asText().equals(ring.pod(pod))
                        && !it.path("reachable").asBoolean()));
  }
}
