package io.gramme.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/** The Kubernetes of {@code packaging/kubernetes-lab}: its commands, its API and its faults. */
final class Lab {
  static final Path FOLDER = Path.of(System.getenv("LAB"));
  static final String PODS = "/api/v1/namespaces/default/pods/";
  static final String DOMAIN = ".default.svc.cluster.local";

  private static final Duration TIMEOUT = Duration.ofMinutes(6);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** The streams are separate, because kubectl logs errors of its own also when it succeeds. */
  record Result(int exit, String output, String errors) {
    String text() {
      return output + "\n" + errors;
    }
  }

  /** A pod to which a Service sends requests. */
  record Target(String service, String pod, String address) {}

  private Lab() {}

  /** Runs a line of the shell, which must succeed, and returns its standard output. */
  static String run(String line) {
    Result result = attempt(line);
    assertThat(result.exit()).as("%s%n%s", line, result.text()).isZero();
    return result.output();
  }

  static Result attempt(String line) {
    try {
      Path errors = Files.createTempFile(FOLDER, "command", ".err");
      Process process =
          new ProcessBuilder("timeout", "900", "bash", "-eo", "pipefail", "-c", line)
              .redirectError(errors.toFile())
              .start();
      String output = textOf(process.getInputStream().readAllBytes());
      int exit = process.onExit().join().exitValue();
      Result result = new Result(exit, output, textOf(Files.readAllBytes(errors)));
      Files.delete(errors);
      return result;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String textOf(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8).strip();
  }

  static void until(String what, Callable<Boolean> condition) {
    await(what)
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(250))
        .ignoreExceptions()
        .until(condition);
  }

  static JsonNode json(String text) {
    try {
      return JSON.readTree(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String get(String path) {
    return HTTP.sendAsync(request(path).build(), HttpResponse.BodyHandlers.ofString())
        .join()
        .body();
  }

  static JsonNode pod(String name) {
    return json(get(PODS + name));
  }

  static String addressOf(String pod) {
    return pod(pod).at("/status/podIP").asText();
  }

  /** It changes with each new pod and each restart of the container. */
  static String processOf(String pod) {
    return pod(pod).at("/status/containerStatuses/0/containerID").asText();
  }

  /** Sends a signal to the process of a pod. */
  static void signal(String name, String pod) {
    run("ctr -n k8s.io tasks kill -s " + name + " " + processOf(pod).replace("containerd://", ""));
  }

  static List<Target> targets() {
    List<Target> all = new ArrayList<>();
    for (JsonNode slice :
        json(get("/apis/discovery.k8s.io/v1/namespaces/default/endpointslices")).path("items"))
      for (JsonNode end : slice.path("endpoints"))
        if (end.at("/conditions/ready").asBoolean())
          all.add(
              new Target(
                  slice.at("/metadata/labels/kubernetes.io~1service-name").asText(),
                  end.at("/targetRef/name").asText(),
                  end.at("/addresses/0").asText()));
    return all;
  }

  /** Returns false if the budget forbids it now. */
  static boolean evict(String pod) {
    return post(pod, "eviction", "'apiVersion':'policy/v1','kind':'Eviction'");
  }

  /** Stops pods. No new pod starts before {@link #start} or {@link #startAll}. */
  static void hold(String... pods) {
    run("kubectl cordon lab");
    delete(List.of(pods));
  }

  /** Waits by itself, because kubectl 1.34 can wait forever for a new pod of the same name. */
  static void delete(List<String> pods) {
    List<String> deleted = pods.stream().map(Lab::idOf).toList();
    run("kubectl delete --wait=false pod " + String.join(" ", pods));
    until(pods + " have ended", () -> pods.stream().map(Lab::idOf).noneMatch(deleted::contains));
  }

  private static String idOf(String pod) {
    return pod(pod).at("/metadata/uid").asText();
  }

  static void start(String pod) {
    until(
        pod + " is on the host",
        () -> post(pod, "binding", "'apiVersion':'v1','kind':'Binding','target':{'name':'lab'}"));
    until(pod + " has an address", () -> !addressOf(pod).isEmpty());
  }

  /** The network plugin gives a pod the next free address after the one in this file. */
  static void startAt(String pod, String address) {
    String before = InetAddresses.decrement(InetAddresses.forString(address)).getHostAddress();
    run("printf " + before + " >\"$LAB/addresses/pods/last_reserved_ip.0\"");
    start(pod);
    assertThat(addressOf(pod)).isEqualTo(address);
  }

  static void startAll() {
    run("kubectl uncordon lab");
  }

  /** Lets the API store the resources of an operator program, which itself does not run. */
  static void addKind(String group, String kind) {
    run(
        """
        kubectl create -f - <<END
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: %3$s.%1$s}
        spec:
          group: %1$s
          scope: Namespaced
          names: {kind: %2$s, plural: %3$s}
          versions:
            - name: v1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
        END
        """
            .formatted(group, kind, kind.toLowerCase(Locale.ROOT) + "s"));
    until(kind + " exists", () -> attempt("kubectl get " + kind).exit() == 0);
  }

  static void delayNames(int seconds) {
    run("echo " + seconds + " >\"$LAB/" + NameServer.DELAY_FILE + '"');
  }

  private static boolean post(String pod, String action, String fields) {
    String body = ("{'metadata':{'name':'" + pod + "'}," + fields + "}").replace('\'', '"');
    HttpRequest request =
        request(PODS + pod + "/" + action)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    return HTTP.sendAsync(request, HttpResponse.BodyHandlers.discarding()).join().statusCode()
        == 201;
  }

  private static HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:8001" + path))
        .timeout(Duration.ofSeconds(30));
  }
}
