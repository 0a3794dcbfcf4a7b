package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RingHeaderTest {

  private static final String NAME = "X-Gramme-Ring";

  @AutoClose private RunningServer server;

  @BeforeEach
  void start() {
    server = RunningServer.start();
    server.admin.hasRing(7);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PUT /buckets/b/keys/k HTTP/1.1\nContent-Type: text/plain\n\nbread",
        "PUT /buckets/b/keys/k HTTP/1.1\n\nwithout a type",
        "GET /buckets/b/keys/absent HTTP/1.1",
        "GET /buckets/b/keys/k?r=9 HTTP/1.1",
        "DELETE /buckets/b/keys/absent HTTP/1.1",
        "GET /buckets/b/keys?keys=true HTTP/1.1",
        "GET /buckets/b/keys?keys=stream HTTP/1.1"
      })
  void returnsEpochOfCurrentRing(String request) {
    assertThat(server.send(request).header(NAME)).isEqualTo("7");
  }

  @Test
  void returnsNewEpochAfterRingChange() {
    server.send("GET /buckets/b/keys/k HTTP/1.1");
    server.admin.hasRing(8);
    assertThat(server.send("GET /buckets/b/keys/k HTTP/1.1").header(NAME)).isEqualTo("8");
  }

  @Test
  void returnsNoHeaderWithoutRing() {
    server.admin.hasRing(0);
    assertThat(server.send("GET /buckets/b/keys/k HTTP/1.1").find(NAME)).isEmpty();
  }

  @Test
  void createsHeaderOncePerRing() {
    AtomicLong epoch = new AtomicLong(3);
    RingHeader header = new RingHeader(epoch::get, Set::of);
    var third = header.current().get(0);
    assertThat(header.current().get(0)).isSameAs(third);
    epoch.set(4);
    assertThat(header.current().get(0).value()).isEqualTo("4");
  }

  @Test
  void namesMembersOnlyWhileTheyAreLate() {
    server.admin.hasLateMembers(Set.of(new NodeId("cat"), new NodeId("bob")));
    assertThat(server.send("GET /ping HTTP/1.1").find("X-Gramme-Late")).contains("bob,cat");
    server.admin.hasLateMembers(Set.of());
    assertThat(server.send("GET /ping HTTP/1.1").find("X-Gramme-Late")).isEmpty();
  }
}
