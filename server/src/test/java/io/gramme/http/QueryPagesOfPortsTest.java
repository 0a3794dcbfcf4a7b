package io.gramme.http;

import static io.gramme.pb.PbConnection.bytes;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.gramme.core.index.Continuation;
import io.gramme.core.index.TermEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.quorum.Quorum;
import io.gramme.pb.PbConnection;
import io.gramme.pb.RunningPbServer;
import io.gramme.pb.wire.IndexRequest;
import io.gramme.pb.wire.IndexResponse;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.query.Queries;
import io.gramme.service.query.Queries.Outcome;
import io.gramme.service.query.Queries.Page;
import io.gramme.service.query.Queries.PageRequest;
import io.gramme.service.query.Queries.Turn;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How both ports join the pages of a query, and what they do when a page or a client fails. */
class QueryPagesOfPortsTest {

  private static final int QUERY = 25;
  private static final Outcome TIMED_OUT = new Queries.Refused(new Refusal.TimedOut());
  private static final Queries.Insufficient INSUFFICIENT =
      new Queries.Insufficient(new TreeSet<>(List.of(3)), 2, new TreeMap<>());
  private static final Page FIRST = new Page(List.of(entry("a")), false);

  @AutoClose private static RunningPbServer server;
  private static MemoryQueries queries;

  @BeforeAll
  static void start() {
    server = RunningPbServer.with("gramme.http.max-listing-bytes = 1 MiB");
    queries = server.http.queries;
    for (char key = 'a'; key <= 'g'; key++)
      server.http.send("PUT /buckets/seven/keys/" + key + " HTTP/1.1\nContent-Type: a/b\n\nx");
    Page large = new Page(Collections.nCopies(100, entry("k".repeat(1_000))), false);
    queries.choose("endless", request -> completedFuture(large));
  }

  @BeforeEach
  void forgetRequests() {
    queries.requests.clear();
  }

  @Test
  void fillsMaxResultsFromShortPages() {
    assertThat(get("seven", "max_results=5&r=one").body())
        .isEqualTo("{\"keys\":[\"a\",\"b\",\"c\",\"d\",\"e\"]," + continuation("e") + "}");
    assertThat(queries.requests)
        .extracting(PageRequest::max, PageRequest::turn, PageRequest::r)
        .containsExactly(tuple(5, Turn.FIRST, Quorum.ONE), tuple(2, Turn.LATER, Quorum.ONE));
    try (PbConnection pb = server.connect()) {
      IndexResponse page =
          pb.call(QUERY, all("seven").setMaxResults(5).build(), 26, IndexResponse.parser());
      assertThat(page.getKeysList())
          .map(ByteString::toStringUtf8)
          .containsExactly("abcde".split(""));
      assertThat(page.getContinuation()).isEqualTo(bytes(new Continuation(entry("e")).text()));
      assertThat(page.hasDone()).isFalse();
    }
  }

  @Test
  void streamsOnePartForEachPageAndThenContinuation() {
    assertThat(stream("seven", "max_results=4"))
        .isEqualTo(
            parts(
                "{\"keys\":[\"a\",\"b\",\"c\"]}",
                "{\"keys\":[\"d\"]}",
                "{" + continuation("d") + "}"));
    assertThat(stream("empty", "")).isEqualTo("\r\n--X--\r\n");
    try (PbConnection pb = server.connect()) {
      pb.send(QUERY, all("seven").setStream(true).setMaxResults(4).build());
      assertThat(receive(pb).getKeysCount()).isEqualTo(3);
      assertThat(receive(pb)).isEqualTo(IndexResponse.newBuilder().addKeys(bytes("d")).build());
      assertThat(receive(pb))
          .isEqualTo(
              IndexResponse.newBuilder()
                  .setDone(true)
                  .setContinuation(bytes(new Continuation(entry("d")).text()))
                  .build());
      pb.send(QUERY, all("empty").setStream(true).build());
      assertThat(receive(pb)).isEqualTo(IndexResponse.newBuilder().setDone(true).build());
    }
  }

  @Test
  void appliesTimeoutToEachPageOfStreamAndToAllPagesOfDocument() {
    Duration timeout = Duration.ofSeconds(50);
    stream("seven", "timeout=50000");
    assertThat(queries.requests).hasSize(3).allMatch(it -> it.timeout().equals(timeout));
    queries.requests.clear();
    get("seven", "timeout=50000");
    assertThat(queries.requests.get(2).timeout()).isLessThan(timeout);
  }

  @Test
  void usesLongestTimeoutForZero() {
    get("empty", "timeout=0");
    try (PbConnection pb = server.connect()) {
      pb.call(QUERY, all("empty").setTimeout(0).build(), 26);
    }
    assertThat(queries.requests)
        .map(PageRequest::timeout)
        .containsExactly(Duration.ofSeconds(120), Duration.ofSeconds(120));
  }

  @Test
  void returnsErrorInPlaceOfResultsWhenAnyPageFails() {
    assertFails(TIMED_OUT, 503, "request timed out", "timeout");
    assertFails(INSUFFICIENT, 503, INSUFFICIENT.text(), INSUFFICIENT.text());
    assertFails(new Queries.Unanswerable("too costly"), 400, "too costly", "too costly");
  }

  private static void assertFails(Outcome failure, int status, String sentence, String error) {
    queries.choose("first", request -> completedFuture(failure));
    queries.choose("second", it -> completedFuture(it.turn() == Turn.FIRST ? FIRST : failure));
    assertThat(List.of(get("first", ""), get("first", "stream=true"), get("second", "")))
        .extracting(RawResponse::status, RawResponse::body)
        .containsOnly(tuple(status, sentence + "\n"));
    assertThat(stream("second", "max_results=2"))
        .isEqualTo(parts("{\"keys\":[\"a\"]}", "{\"error\":\"" + error + "\"}"));
    try (PbConnection pb = server.connect()) {
      assertThat(pb.error(QUERY, all("second").build())).isEqualTo(error);
      pb.send(QUERY, all("second").setStream(true).build());
      assertThat(receive(pb).getKeysList()).containsExactly(bytes("a"));
      assertThat(pb.receive().error()).isEqualTo(error);
      pb.ping();
    }
  }

  @Test
  void rejectsResultInOnePieceAboveLimit() {
    RawResponse response = get("endless", "");
    assertThat(response.status()).isEqualTo(413);
    assertThat(response.body()).contains("1048576 bytes", "max_results");
    try (PbConnection pb = server.connect()) {
      assertThat(pb.error(QUERY, all("endless").build())).isEqualTo(response.body().strip());
    }
    await().until(() -> server.reservedBytes() == 0);
  }

  @Test
  void readsEndlessStreamOnlyAsFarAsSocketsBuffer() {
    try (RawConnection http = server.http.connect();
        PbConnection pb = server.connect()) {
      http.write(head("endless", "stream=true"));
      pb.send(QUERY, all("endless").setStream(true).build());
      int[] before = {0};
      await()
          .pollInterval(Duration.ofMillis(200))
          .until(() -> before[0] == (before[0] = queries.requests.size()) && before[0] > 2);
      assertThat(server.reservedBytes()).isBetween(100_000L, 300_000L);
    }
    await().until(() -> server.reservedBytes() == 0);
  }

  @Test
  void cancelsPageWhenClientOfHttpDisconnects() {
    List<CompletableFuture<Outcome>> pages = new CopyOnWriteArrayList<>();
    queries.choose(
        "slow",
        request -> {
          if (request.turn() == Turn.FIRST && request.max() > 1) return completedFuture(FIRST);
          CompletableFuture<Outcome> page = new CompletableFuture<>();
          pages.add(page);
          return page;
        });
    for (String parameters : List.of("", "stream=true", "stream=true&max_results=1")) {
      try (RawConnection http = server.http.connect()) {
        http.write(head("slow", parameters));
        await().until(() -> pages.size() == 1);
      }
      await(parameters).until(pages.remove(0)::isCancelled);
    }
  }

  private static TermEntry entry(String key) {
    return TermEntry.ofKey(Blob.utf8(key));
  }

  private static String continuation(String key) {
    return "\"continuation\":\"" + new Continuation(entry(key)).text() + "\"";
  }

  private static String line(String bucket, String parameters) {
    return "GET /buckets/" + bucket + "/index/$bucket/_?" + parameters + " HTTP/1.1";
  }

  private static String head(String bucket, String parameters) {
    return line(bucket, parameters) + "\r\nHost: localhost\r\n\r\n";
  }

  private static RawResponse get(String bucket, String parameters) {
    return server.http.send(line(bucket, parameters));
  }

  /** The body of a stream, with X as its boundary. */
  private static String stream(String bucket, String parameters) {
    try (RawConnection connection = server.http.connect()) {
      String body = String.join("", connection.chunks(line(bucket, "stream=true&" + parameters)));
      return body.replaceAll("\r\n--[0-9A-Za-z]+", "\r\n--X");
    }
  }

  private static String parts(String... documents) {
    String head = "\r\n--X\r\nContent-Type: application/json\r\n\r\n";
    return head + String.join(head, documents) + "\r\n--X--\r\n";
  }

  private static IndexRequest.Builder all(String bucket) {
    return IndexRequest.newBuilder()
        .setBucket(bytes(bucket))
        .setIndex(bytes("$bucket"))
        .setKey(bytes(bucket));
  }

  private static IndexResponse receive(PbConnection pb) {
    PbConnection.Received frame = pb.receive();
    assertThat(frame.code()).isEqualTo(26);
    return frame.as(IndexResponse.parser());
  }
}
