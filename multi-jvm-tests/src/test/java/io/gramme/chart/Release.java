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

  private static final String CHART = "packaging/chart";

  private final String name;
  private final List<String> values = new ArrayList<>(List.of(LAB_VALUES));
  private volatile HttpClient client = builder().build();
  private volatile Optional<String> login = Optional.empty();
  private String chart = CHART;
  private boolean hasOwnCa;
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

  /** Selects the chart and the image of the latest release, until {@link #withThisVersion}. */
  Release withReleasedVersion() {
    chart = System.getenv("GRAMME_RELEASED") + "/" + CHART;
    return with("image.tag=released");
  }

  Release withThisVersion() {
    chart = CHART;
    return with("image.tag=test");
  }

  /** Creates a CA and the certificates of five pods, which have no addresses. */
  Release withOwnCa() {
    String cert = "scripts/gramme cert %s --dir " + Lab.FOLDER.resolve(name);
    Lab.run(cert.formatted("ca"));
    StringBuilder files = new StringBuilder("ca.pem");
    for (int number = 0; number < 5; number++) {
      String pod = pod(number);
      Lab.run(cert.formatted("node " + pod + " --address " + hostOf(pod)));
      files.append(",%1$s.key=nodes/%1$s/node.key,%1$s.pem=nodes/%1$s/node.pem".formatted(pod));
    }
    Lab.run(
        "cd \"$LAB/%1$s\"; kubectl create secret generic %1$s-tls --from-file %2$s"
            .formatted(name, files));
    hasOwnCa = true;
    return with("tlsSecret=" + name + "-tls");
  }

  /** The arguments of Helm for a size. */
  String arguments(int nodes) {
    return "%s %s --set %s,replicas=%d".formatted(name, chart, String.join(",", values), nodes);
  }

  /** The first installation of this version also logs in. */
  void install(int nodes) {
    Lab.run("helm install --wait " + arguments(nodes));
    size = nodes;
    if (chart.equals(CHART) && login.isEmpty()) logIn();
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

  /** It changes with each new pod and each restart of a container. */
  List<String> processes() {
    return pods().stream().map(Lab::processOf).toList();
  }

  /** Returns the secret of a new user. */
  String addUser(String user, String permissions) {
    String secret =
        Lab.json(Lab.run(command("user add --json " + user))).required("secret").asText();
    Lab.run(command("grant " + user + " " + permissions + " on any"));
    return secret;
  }

  /** The file with the CA, after {@link #logIn}. */
  Path authorities() {
    return Lab.FOLDER.resolve(name).resolve("ca.pem");
  }

  /** Sends all later requests over https, as a new user. */
  void logIn() {
    if (!hasOwnCa)
      Lab.run("mkdir \"$LAB/%s\"; %s >%s".formatted(name, command("ca"), authorities()));
    try (InputStream in = Files.newInputStream(authorities())) {
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      trusted.setCertificateEntry(
          "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
      client =
          builder()
              .sslContext(SSLContexts.custom().loadTrustMaterial(trusted, null).build())
              .build();
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
    login = Optional.of("tester:" + addUser("tester", "get,put,list_buckets,observe,secure"));
  }

  void assertRejectsStrangers() {
    for (String pod : pods()) {
      assertThat(getAs(Optional.empty(), pod, "/buckets/b/keys/k").statusCode()).isEqualTo(426);
      assertThat(
              getAs(Optional.of("tester:" + "w".repeat(43)), pod, "/buckets/b/keys/k").statusCode())
          .isEqualTo(401);
    }
  }

  HttpResponse<String> get(String pod, String path) {
    return getAs(login, pod, path);
  }

  /** A node with an empty disk has no users. */
  HttpResponse<String> getAsOperator(String pod, String path) {
    String secret = Lab.run("kubectl exec " + pod + " -- cat /var/lib/gramme/data/access/operator");
    return getAs(Optional.of("operator:" + secret), pod, path);
  }

  /**
   * @param user the name and the secret, with a colon; empty for plain HTTP
   */
  HttpResponse<String> getAs(Optional<String> user, String pod, String path) {
    return sendAs(user, new Lab.Target(name, pod, Lab.addressOf(pod)), "GET", path, "");
  }

  HttpResponse<String> send(Lab.Target to, String method, String path, String body) {
    return sendAs(login, to, method, path, body);
  }

  /** It uses the address, as a Service does, unless the certificate lacks that. */
  private HttpResponse<String> sendAs(
      Optional<String> user, Lab.Target to, String method, String path, String body) {
    String scheme = user.isPresent() ? "https://" : "http://";
    String host = hasOwnCa ? hostOf(to.pod()) : to.address();
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(scheme + host + ":8098" + path))
            .timeout(Duration.ofSeconds(30))
            .header("Content-Type", "text/plain")
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    user.map(it -> Base64.getEncoder().encodeToString(it.getBytes(StandardCharsets.UTF_8)))
        .ifPresent(it -> request.header("Authorization", "Basic " + it));
    return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }

  private static HttpClient.Builder builder() {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(Duration.ofSeconds(10));
  }
}
