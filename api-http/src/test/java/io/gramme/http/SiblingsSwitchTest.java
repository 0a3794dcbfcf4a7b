package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes of properties that turn siblings off or on. */
class SiblingsSwitchTest {

  private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
  }

  @ParameterizedTest
  @CsvSource({
    "a, /buckets/b/props, allow_mult, false",
    "b, /buckets/b/props, last_write_wins, true",
    "c, /props, allow_mult, false"
  })
  void needsForceInBothDirectionsWhereThereAreKeys(
      String type, String below, String name, boolean off) {
    String path = "/types/" + type + below;
    fill("/types/" + type);
    RawResponse refusal = set(path, name, off);
    assertThat(refusal.status()).isEqualTo(409);
    assertThat(refusal.body()).contains("discards the others", "can return", "--force");
    assertThat(readStatus("/types/" + type)).isEqualTo(300);
    assertThat(set(path + "?force=true", name, off).status()).isEqualTo(204);
    assertThat(set(path, name, off).status()).as("no switch").isEqualTo(204);

    assertThat(set(path, name, !off).body()).contains("hidden, replaced or deleted can return");
    assertThat(set(path + "?force=true", name, !off).status()).isEqualTo(204);
  }

  @Test
  void allowsTheFirstSiblingsOfABucketWithKeysButNotItsReset() {
    send("PUT", "/buckets/first/keys/k", "1");
    assertThat(set("/buckets/first/props", "allow_mult", true).status()).isEqualTo(204);
    assertThat(send("DELETE", "/buckets/first/props", "").status()).isEqualTo(409);
    assertThat(send("DELETE", "/buckets/first/props?force=true", "").status()).isEqualTo(204);
  }

  @Test
  void turnsSiblingsOffInSmallBucketWhoseKeysHaveNone() {
    String bucket = "/types/siblings/buckets/small";
    send("PUT", bucket + "/keys/k", "1");
    Key key = new Key(new Bucket("siblings", Blob.utf8("small")), Blob.utf8("k"));
    server.bulk.agreed = Map.of(key, Siblings.of(version(1)).merge(Siblings.of(version(2))));
    assertThat(set(bucket + "/props", "allow_mult", false).status()).isEqualTo(409);
    server.bulk.agreed = Map.of(key, Siblings.of(version(1)));
    assertThat(set(bucket + "/props", "allow_mult", false).status()).isEqualTo(204);
    assertThat(set(bucket + "/props", "allow_mult", true).status()).isEqualTo(409);
    server.bulk.agreed = Map.of();
  }

  private static Version version(long writer) {
    return new Version(
        new Dot(writer, 1), HybridTime.ofMillis(1), VersionVector.EMPTY, Value.text("1"));
  }

  @Test
  void refusesAChangeOfATypeThatSwitchesOnlyOneOfItsBuckets() {
    send("POST", "/types/mixed", "{\"props\":{\"allow_mult\":false}}");
    set("/types/mixed/buckets/b/props", "allow_mult", true);
    send("PUT", "/types/mixed/buckets/b/keys/k", "1");
    assertThat(set("/types/mixed/props", "last_write_wins", true).status()).isEqualTo(409);
  }

  @ParameterizedTest
  @CsvSource({"empty, 204", "silent, 503"})
  void switchesWithoutForceOnlyIfItIsCertainThatThereAreNoKeys(String bucket, int status) {
    String path = "/types/siblings/buckets/" + bucket + "/props";
    assertThat(set(path, "allow_mult", false).status()).isEqualTo(status);
  }

  private static void fill(String type) {
    send("POST", type, "{\"props\":{}}");
    send("PUT", type + "/buckets/b/keys/k", "1");
    send("PUT", type + "/buckets/b/keys/k", "2");
  }

  private static int readStatus(String type) {
    return server.send("GET " + type + "/buckets/b/keys/k HTTP/1.1").status();
  }

  private static RawResponse set(String path, String name, boolean value) {
    return send("PUT", path, "{\"props\":{\"" + name + "\":" + value + "}}");
  }

  private static RawResponse send(String method, String path, String document) {
    return server.send(
        method + " " + path + " HTTP/1.1\nContent-Type: application/json\n\n" + document);
  }
}
