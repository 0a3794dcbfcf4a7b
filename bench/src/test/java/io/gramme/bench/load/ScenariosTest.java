package io.gramme.bench.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class ScenariosTest {

  private static final Path SHIPPED = Path.of("scenarios.conf");

  private final Scenarios shipped = Scenarios.read(SHIPPED);

  @Test
  void shippedFileIsValid() {
    for (String name : shipped.names()) assertThat(shipped.named(name)).as(name).isNotEmpty();
  }

  @Test
  void usesDefaultForMissingField() {
    Scenario scenario = shipped.named("put-8").get(0);
    assertThat(scenario.connections()).isEqualTo(8);
    assertThat(scenario.reads()).isZero();
    assertThat(scenario.valueBytes()).isEqualTo(1024);
    assertThat(scenario.length()).isEqualTo(Duration.ofSeconds(10));
  }

  @Test
  void setCanContainSet() {
    assertThat(shipped.named("standard")).extracting(Scenario::name).contains("put-8", "put-sync");
  }

  @Test
  void forcedFieldOverridesFile() {
    Scenarios forced = shipped.with(Map.of("connections", "3", "length", "1s", "theta", "0.5"));
    Scenario scenario = forced.named("put-8").get(0);
    assertThat(scenario.connections()).isEqualTo(3);
    assertThat(scenario.length()).isEqualTo(Duration.ofSeconds(1));
    assertThat(scenario.theta()).isEqualTo(.5);
  }

  @Test
  void bucketDependsOnLengthAndProperties() {
    List<Scenario> scenarios = shipped.named("growth");
    assertThat(shipped.named("put-sync").get(0).bucket())
        .isEqualTo("bench-1024-gramme_durability-sync");
    assertThat(scenarios).extracting(Scenario::bucket).contains("bench-100", "bench-10240");
  }

  @Test
  void consistentKeysHaveATypeOfTheirOwn() {
    assertThat(shipped.one("get-plain").bucketPath()).isEqualTo("/buckets/bench-1024");
    assertThat(shipped.one("get-consistent").loading(7).bucketPath())
        .isEqualTo("/types/bench-consistent/buckets/bench-1024");
    refused(() -> shipped.with(Map.of("consistent", "true")).one("set-add"), "no elements");
  }

  /** The first writes create the sets. Later ones add one element. */
  @Test
  void storesAllElementsBeforeUpdates() {
    Scenario updates = shipped.named("set-add").get(0);
    assertThat(UTF_8.decode(updates.bodies().next()).toString())
        .isEqualTo("{\"add_all\":[\"element 0\"]}");
    assertThat(UTF_8.decode(updates.loading(7).bodies().next()).toString())
        .endsWith(",\"element 99\"]}");
    assertThat(updates.bucket()).isEqualTo("bench-set-100");
  }

  @Test
  void rejectsInvalidScenarios() {
    refused(() -> shipped.named("putt"), "unknown scenario putt");
    refused(() -> shipped.with(Map.of("key", "1")), "unknown field of a scenario: key");
    refused(() -> shipped.with(Map.of("reads", "2")).named("put-8"), "invalid reads: 2");
    refused(() -> shipped.with(Map.of("keys", "many")).named("put-8"), "put-8");
    refused(() -> Scenarios.of("a { b"), "");
    refused(() -> Scenarios.of("defaults {}, sets { a = [a] }").named("a"), "contains itself");
    refused(() -> Scenarios.read(Path.of("nothing.conf")), "cannot read");
  }

  private static void refused(Runnable action, String message) {
    assertThatThrownBy(action::run)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }
}
