package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.access.Permission;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Lifetimes and repeats of data types that a node rejects. None of them changes anything. */
class DataTypeRefusalsTest {

  private static final String CART = "/types/maps/buckets/carts/datatypes/ann";
  private static final String TEA = "{'update':{'tea_register':'2'}}";
  private static final String LIFETIME = "X-Gramme-Expires-In: 60";

  @AutoClose
  private final RunningServer server =
      RunningServer.with("gramme.http.plain-from = [\"127.0.0.0/8\"]");

  @BeforeEach
  void createTypes() {
    send("POST /types/maps", "{'props':{'datatype':'map'}}");
    send("POST /types/counters", "{'props':{'datatype':'counter'}}");
    send("PUT /buckets/old/props", "{'props':{'allow_mult':true}}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          /types/counters/buckets/b/datatypes/k | 5
          /types/maps/buckets/b/datatypes/k     | {'update':{'a_counter':1}}
          /types/maps/buckets/b/datatypes/k     | {'update':{'a_flag':'enable','m_map':{'update':{'a_counter':-1}}}}
          /buckets/old/counters/k               | 5
          """)
  void rejectsRepeatOfIncrement(String path, String body) {
    assertThat(send("POST " + path, body, identity("first")).status()).isEqualTo(204);
    String once = get(path).body();
    RawResponse repeat = send("POST " + path, body, identity("repeat"));
    assertThat(repeat.status()).isEqualTo(400);
    assertThat(repeat.header("X-Gramme-Reason")).isEqualTo("not_repeated");
    assertThat(get(path).body()).isEqualTo(once);
    assertThat(send("POST " + path, body, identity("corrected")).status()).isEqualTo(204);
  }

  @Test
  void acceptsRepeatOfOtherUpdates() {
    assertThat(send("POST " + CART, TEA, identity("repeat")).status()).isEqualTo(204);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-1", "1.5", "3153600001", "60\n" + LIFETIME})
  void rejectsInvalidLifetime(String text) {
    RawResponse response = send("POST " + CART, TEA, "X-Gramme-Expires-In: " + text);
    assertThat(response.status()).isEqualTo(400);
    assertThat(response.body()).contains("a number of seconds");
    assertNothingChanged();
  }

  @Test
  void marksNoFeatureForAnInvalidRequest() {
    assertThat(send("POST " + CART, "{'update':7}", LIFETIME).status()).isEqualTo(400);
    assertThat(send("POST " + CART + "?w=9", TEA, LIFETIME).status()).isEqualTo(400);
    String properties = "{'props':{'gramme_expires_in':60,'allow_mult':false}}";
    assertThat(send("PUT /types/maps/props", properties).status()).isEqualTo(400);
    assertThat(send("POST /buckets/old/counters/k", "1", LIFETIME).body())
        .contains("X-Gramme-Expires-In has no effect");
    assertNothingChanged();
  }

  @Test
  void lifetimeNeedsOnlyThePermissionToPut() {
    GrantScope carts = GrantScope.parse("maps/carts").orElseThrow();
    server.access.add("reader", carts, Set.of(Permission.GET));
    server.access.add("shop", carts, Set.of(Permission.PUT));
    server.access.levels(NodeLevel.OFF, ClientLevel.REQUIRE, AccessLevel.ENFORCE);
    assertThat(send("POST " + CART, TEA, LIFETIME, user("reader:redaer")).status()).isEqualTo(403);
    assertThat(send("POST " + CART, TEA, LIFETIME, user("shop:pohs")).status()).isEqualTo(204);
  }

  private void assertNothingChanged() {
    assertThat(get(CART).status()).isEqualTo(404);
    assertThat(server.buckets.types()).doesNotContain("other");
  }

  private static String user(String credentials) {
    return "Authorization: Basic "
        + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
  }

  private static String identity(String attempt) {
    return "X-Gramme-Write: 1800000000000000 0123456789 " + attempt;
  }

  private RawResponse get(String path) {
    return server.send("GET " + path + " HTTP/1.1");
  }

  private RawResponse send(String target, String body, String... headers) {
    String lines = Stream.of(headers).map(it -> it + "\n").collect(Collectors.joining());
    return server.send(
        target
            + " HTTP/1.1\nContent-Type: application/json\n"
            + lines
            + "\n"
            + body.replace('\'', '"'));
  }
}
