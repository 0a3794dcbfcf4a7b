package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.index.Continuation;
import io.gramme.core.index.Term;
import io.gramme.core.index.TermEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.query.Queries;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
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
    findInTurns("moved", page(true, "ann", "bob", "cat"), page(true, "cat"));

    assertThat(query("moved", "").body())
        .contains("\"cat\"")
        .doesNotContain("\"ann\"", "\"bob\"", "continuation");
    assertThat(query("moved", "&max_results=3").body()).contains("continuation");
    assertThat(query("moved", "&count=true").status()).isEqualTo(400);
  }

  @Test
  void endsBeforeOutdatedValueUnlessItsEntryIsGone() {
    put("stale", "ann", "Oslo");
    put("stale", "bob", "Rome");
    put("stale", "cat", "Oslo");
    Queries.Page all = page(true, "ann", "bob", "cat");
    for (Queries.Outcome second :
        List.of(all, page(false, "ann"), new Queries.Refused(new Refusal.TimedOut()))) {
      findInTurns("stale", all, second);
      assertThat(query("stale", "").body())
          .contains("\"ann\"", new Continuation(all.entries().get(0)).text())
          .doesNotContain("\"bob\"", "\"cat\"");
    }

    findInTurns("stale", page(true, "bob", "cat"));
    assertThat(query("stale", "").status()).isEqualTo(503);
  }

  @Test
  void asksAllReplicasIfAQuorumLacksTheTerm() {
    put("partial", "ann", "Oslo");
    server.store.hideFromQuorum(Key.of("partial", "ann"));
    findInTurns("partial", page(true, "ann"));

    assertThat(query("partial", "").body()).contains("\"ann\"");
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

  private static void findInTurns(String bucket, Queries.Outcome... outcomes) {
    AtomicInteger turn = new AtomicInteger();
    server.queries.choose(
        bucket,
        any ->
            CompletableFuture.completedFuture(outcomes[turn.getAndIncrement() % outcomes.length]));
  }

  private static Queries.Page page(boolean isEnd, String... keys) {
    return new Queries.Page(
        Stream.of(keys)
            .map(key -> new TermEntry(new Term(Blob.utf8("Oslo")), Blob.utf8(key)))
            .toList(),
        isEnd);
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
