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
      Lab.run("kubectl delete pod " + String.join(" ", ring.pods()));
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
    return Lab.json(ring.get(ring.pod(0), "/internal/self").body());
  }

  void shrinkWithoutMember() {
    if (ring.pods().size() < 5) ring.upgrade(5);
    List<String> before = ring.pods().stream().map(Lab::processOf).toList();
    String signal = "ctr -n k8s.io tasks kill -s %s " + before.get(4).replace("containerd://", "");
    Lab.run(signal.formatted("STOP"));
    awaitUnreachable(4);
    assertThat(Lab.attempt("helm upgrade --wait " + ring.arguments(3)).exit()).isOne();
    assertThat(Lab.run("kubectl logs job/" + ring.name() + "-shrink"))
        .contains(ring.pod(4) + " is to leave, but is unreachable");
    assertThat(ring.pods().stream().map(Lab::processOf)).isEqualTo(before);
    Lab.run(signal.formatted("CONT"));
    ring.assertMembers();

    String scale = "kubectl scale statefulset " + ring.name() + " --replicas ";
    Lab.run(scale + 1);
    for (int pod = 1; pod < 5; pod++) awaitUnreachable(pod);
    assertThat(Lab.attempt(ring.command("status --cluster")).text()).contains(ring.pods());
    Lab.run(scale + 5);
  }

  private void awaitUnreachable(int pod) {
    Lab.until(
        ring.pod(pod) + " is unreachable",
        () ->
            Lab.json(ring.get(ring.pod(0), "/admin/members").body())
                .valueStream()
                .anyMatch(
                    it ->
                        it.path("id").asText().equals(ring.pod(pod))
                            && !it.path("reachable").asBoolean()));
  }
}
