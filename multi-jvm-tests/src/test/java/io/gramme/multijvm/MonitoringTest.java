package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Prometheus accepts the alerts, the dashboard and the metrics of a running node. */
@Tag("ring")
class MonitoringTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.THREE;

  private static final Path FOLDER = Path.of("..", "conf", "monitoring");
  private static final Path RULES = FOLDER.resolve("gramme.rules.yml");
  private static final Path DASHBOARD = FOLDER.resolve("gramme.dashboard.json");
  private static final Pattern METRIC = Pattern.compile("gramme_[a-z0-9_]+");

  /** Only nodes with a certificate have this metric. */
  private static final Set<String> OF_OTHER_NODES = Set.of("gramme_certificate_expires_seconds");

  @BeforeAll
  static void requirePromtool() {
    boolean isInstalled =
        Pattern.compile(":")
            .splitAsStream(System.getenv("PATH"))
            .anyMatch(folder -> Files.isExecutable(Path.of(folder, "promtool")));
    assertThat(isInstalled).as("promtool, of Debian's package prometheus").isTrue();
  }

  @Test
  void alertsFireAsTheirTestsExpect() throws Exception {
    promtool("", "check", "rules", RULES.toString());
    promtool("", "test", "rules", "src/test/resources/gramme.rules.test.yml");
  }

  @Test
  void everyAlertHasARunbook() throws IOException {
    String manual = Files.readString(Path.of("../docs/operate/monitor.md"));
    String rules = Files.readString(RULES);
    List<String> alerts = found(rules, "- alert: (\\w+)");
    assertThat(alerts).isNotEmpty();
    assertThat(found(manual, "(?m)^### (Gramme\\w+)$")).isEqualTo(alerts);
    assertThat(found(rules, "runbook_url: docs/operate/monitor.md#(\\w+)"))
        .isEqualTo(alerts.stream().map(String::toLowerCase).toList());
  }

  private static List<String> found(String text, String pattern) {
    return Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1)).toList();
  }

  /** The dashboard's queries become recording rules, which promtool can check. */
  @Test
  void dashboardHasValidQueries() throws Exception {
    List<Map<String, String>> rules = new ArrayList<>();
    ObjectMapper json = new ObjectMapper();
    for (JsonNode panel : json.readTree(DASHBOARD.toFile()).path("panels"))
      for (JsonNode target : panel.path("targets"))
        rules.add(
            Map.of(
                "record",
                "dashboard:" + rules.size(),
                "expr",
                target.path("expr").asText().replace("$__rate_interval", "5m")));
    assertThat(rules).isNotEmpty();
    Path file = Files.createDirectories(Path.of("target")).resolve("dashboard.rules.yml");
    json.writeValue(
        file.toFile(), Map.of("groups", List.of(Map.of("name", "dashboard", "rules", rules))));
    promtool("", "check", "rules", file.toString());
  }

  @Test
  void nodeHasEveryMetricOfAlertsAndDashboard() throws Exception {
    StoreClient client = JVMS.node(1).client();
    JVMS.node(3).pause();
    try {
      Waiting.that("a node stores a hint for the paused one")
          .until(() -> {
            for (int i = 0; i < 20; i++) client.put(ObjectPath.plain("watched", "k" + i), "v");
            return !missing(scrape(client)).contains("gramme_hint_bytes");
          });
    } finally {
      JVMS.node(3).resume();
    }
    String metrics = scrape(client);
    assertThat(missing(metrics)).isEqualTo(OF_OTHER_NODES);
    promtool(metrics, "check", "metrics");
  }

  private static String scrape(StoreClient client) {
    return client.send(client.request("/metrics")).body();
  }

  /** The metrics that the alerts and the dashboard use, but the node does not have. */
  private static Set<String> missing(String metrics) throws IOException {
    Set<String> used =
        METRIC
            .matcher(Files.readString(RULES) + Files.readString(DASHBOARD))
            .results()
            .map(name -> name.group().replaceFirst("_bucket$", ""))
            .collect(Collectors.toCollection(TreeSet::new));
    used.removeIf(name -> metrics.contains("\n# TYPE " + name + " "));
    return used;
  }

  private static void promtool(String input, String... words) throws Exception {
    List<String> command = new ArrayList<>(List.of("promtool"));
    command.addAll(List.of(words));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (OutputStream in = process.getOutputStream()) {
      in.write(input.getBytes(StandardCharsets.UTF_8));
    }
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }
}
