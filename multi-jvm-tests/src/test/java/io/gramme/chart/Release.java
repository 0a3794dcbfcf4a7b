package io.gramme.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.hc.core5.ssl.SSLContexts;

/** One installation of the chart, as its operator and its clients see it. */
final class Release {
  /** One small host runs all pods, and enforces no limit of memory. */
  private static final String LAB_VALUES =
      "image.repository=localhost/gramme,image.tag=test,onePodPerHost=false,cpu=50m,memory=1Gi,terminationGracePeriodSeconds=240,settings=gramme.memory=1GiB,jvmOptions=-XX:TieredStopAtLevel=1";

  private final String name;
  private final List<String> values = new ArrayList<>(List.of(LAB_VALUES));
  private volatile HttpClient client = builder().build();
  private volatile Optional<String> login = Optional.empty();
  private int size = 3;

  Release(String name) {
    this.name = name;
  }

  String name() {
    return name;
  }

  String pod(int number) {
    return name + "-" + number;
  }

  List<String> pods() {
    return IntStream.range(0, size).mapToObj(this::pod).toList();
  }

  String hostOf(String pod) {
    return pod + "." + name + "-peers" + Lab.DOMAIN;
  }

  /** Sets values for all later commands. */
  Release with(String more) {
    values.add(more);
    return this;
  }

  /** The arguments of Helm for a size. */
  String arguments(int nodes) {
    return "%s packaging/chart --set %s,replicas=%d"
        .formatted(name, String.join(",", values), nodes);
  }

  void install(int nodes) {
    Lab.run("helm install --wait " + arguments(nodes));
    size = nodes;
    assertMembers();
  }

  void upgrade(int nodes) {
    Lab.run("helm upgrade --wait --wait-for-jobs --timeout 8m " + arguments(nodes));
    size = nodes;
    assertMembers();
  }

  void uninstall() {
    Lab.run("helm uninstall --wait --cascade foreground " + name);
  }

  /** The line that runs a command in the first pod. */
  String command(String arguments) {
    return "kubectl exec " + pod(0) + " -- gramme " + arguments;
  }

  void assertMembers() {
    awaitReady();
    assertThat(
            Lab.json(get(pod(0), "/admin/ring").body())
                .path("members")
                .valueStream()
                .map(JsonNode::asText))
        .containsExactlyInAnyOrderElementsOf(pods());
  }

  List<Lab.Target> ready() {
    return Lab.targets().stream().filter(it -> it.service().equals(name)).toList();
  }

  void awaitReady() {
    Lab.until("all pods of " + name + " are ready", () -> ready().size() == size);
  }

  /** Sends all later requests over https. */
  void trust(Path authorities) {
    try (InputStream in = Files.newInputStream(authorities)) {
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      trusted.setCertificateEntry(
          "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
      client =
          builder()
              .sslContext(SSLContexts.custom().loadTrustMaterial(trusted, null).build())
              .build();
      logIn("nobody", "none");
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  void logIn(String user, String secret) {
    login =
        Optional.of(
            Base64.getEncoder()
                .encodeToString((user + ":" + secret).getBytes(StandardCharsets.UTF_8)));
  }

  HttpResponse<String> get(String pod, String path) {
    return send(new Lab.Target(name, pod, Lab.addressOf(pod)), "GET", path, "");
  }

  /**
   * A certificate has only the name of its pod. Other requests use the address, as a Service does.
   */
  HttpResponse<String> send(Lab.Target to, String method, String path, String body) {
    String base = login.isPresent() ? "https://" + hostOf(to.pod()) : "http://" + to.address();
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(base + ":8098" + path))
            .timeout(Duration.ofSeconds(30))
            .header("Content-Type", "text/plain")
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    login.ifPresent(it -> request.header("Authorization", "Basic " + it));
    return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }

  private static HttpClient.Builder builder() {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(Duration.ofSeconds(10));
  }
}
