package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.index.Term;
import io.gramme.core.index.TermEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.query.Queries;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Queries with values whose entries and values disagree. */
class ValuePageTest {

  @AutoClose private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
  }

  @Test
  void omitsKeysThatHaveLostTheTerm() {
    put("moved", "ann", "Rome");
    put("moved", "cat", "Oslo");
    List<TermEntry> entries =
        Stream.of("ann", "bob", "cat")
            .map(key -> new TermEntry(new Term(Blob.utf8("Oslo")), Blob.utf8(key)))
            .toList();
    server.queries.choose(
        "moved", any -> CompletableFuture.completedFuture(new Queries.Page(entries, true)));

    assertThat(query("moved", "").body())
        .contains("\"cat\"")
        .doesNotContain("\"ann\"", "\"bob\"", "continuation");
    assertThat(query("moved", "&max_results=3").body()).contains("continuation");
    assertThat(query("moved", "&count=true").status()).isEqualTo(400);
  }

  @Test
  void failsIfOneKeyIsUnreadable() {
    put("down", "ann", "Oslo");
    put("down", "bob", "Oslo");
    server
        .store
        .delayReads(Key.of("down", "bob"))
        .complete(new ReadOutcome.Refused(new Refusal.TimedOut()));

    assertThat(query("down", "").status()).isEqualTo(503);
  }

  private static void put(String bucket, String key, String city) {
    server.send(
        "PUT /buckets/%s/keys/%s HTTP/1.1\nContent-Type: a/b\nX-Riak-Index-city_bin: %s\n\nx"
            .formatted(bucket, key, city));
  }

  private static RawResponse query(String bucket, String parameters) {
    return server.send(
        "GET /buckets/" + bucket + "/index/city_bin/Oslo?values=true" + parameters + " HTTP/1.1");
  }
}
