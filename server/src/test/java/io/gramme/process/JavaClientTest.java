package io.gramme.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.gramme.client.Bucket;
import io.gramme.client.BucketName;
import io.gramme.client.ClientSettings;
import io.gramme.client.Codec;
import io.gramme.client.Found;
import io.gramme.client.GrammeClient;
import io.gramme.client.IndexEntry;
import io.gramme.client.Match;
import io.gramme.client.MatchPage;
import io.gramme.client.Name;
import io.gramme.client.Options;
import io.gramme.client.Query;
import io.gramme.client.RefusedRequestException;
import io.gramme.client.Resolver;
import io.gramme.client.Term;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java client with a complete node. */
class JavaClientTest {

  @TempDir static Path directory;

  private static WholeNode node;
  private static GrammeClient client;

  @BeforeAll
  static void start() throws Exception {
    node = WholeNode.start(directory, "");
    client = GrammeClient.connect(ClientSettings.of(node.address()));
  }

  @AfterAll
  static void stop() throws Exception {
    client.close();
    node.stop();
  }

  @Test
  void clientReadsRing() {
    assertThat(client.refreshRing().join()).isPositive();
  }

  @Test
  void clientRefreshesRingWhenResponseHasNewEpoch() throws Exception {
    ClientSettings settings =
        ClientSettings.of(node.address()).refreshingEvery(Duration.ofHours(1));
    try (GrammeClient other = GrammeClient.connect(settings)) {
      long before = other.refreshRing().join();
      ordered("/admin/ring/changes", "{\"change\":\"zone\",\"node\":\"ann\",\"zone\":\"b\"}");
      String plan = node.get("/admin/plan").body();
      String id = plan.replaceAll("(?s).*\"plan\"\\s*:\\s*\"([^\"]+)\".*", "$1");
      ordered("/admin/ring/commit", "{\"plan\":\"" + id + "\",\"force\":false}");
      await().until(() -> node.get("/admin/ring").body().contains("\"epoch\":" + (before + 1)));

      assertThat(other.stats().ringEpoch()).as("epoch before the next response").isEqualTo(before);
      other.bucket("notes", Codec.text()).with(one()).get("monday");
      await().until(() -> other.stats().ringEpoch() == before + 1);
    }
  }

  @Test
  void storesAndDeletesKeysWithAnyName() {
    byte[] bytes = {(byte) 0xFF, 0, '/', '%', '+', ' '};
    for (Name key :
        new Name[] {Name.of("a b/c+d%é"), Name.of("."), Name.of(".."), Name.ofBytes(bytes)}) {
      Bucket<byte[]> blobs = client.bucket("b/1 2", Codec.bytes()).with(one());
      blobs.put(key, bytes);
      Found<byte[]> found = blobs.get(key);
      assertThat(found.value())
          .as("%s", key)
          .hasValueSatisfying(it -> assertThat(it).isEqualTo(bytes));
      blobs.delete(key, found.context());
      assertThat(blobs.get(key).isEmpty()).as("%s", key).isTrue();
      blobs.delete(key);
    }
  }

  @Test
  void updateMergesSiblings() {
    Bucket<String> letters =
        client
            .bucket(BucketName.of("letters").inType("siblings"), Codec.text())
            .with(one())
            .resolving(Resolver.merging((x, y) -> sorted(x + y)));
    letters.put("abc", "a");
    letters.put("abc", "b");
    assertThat(letters.get("abc").siblings()).containsExactlyInAnyOrder("a", "b");
    assertThat(letters.update("abc", "", value -> value + "c")).isEqualTo("abc");
    assertThat(letters.get("abc").siblings()).containsExactly("abc");
  }

  @Test
  void writesOnlyWhenConditionHolds() throws Exception {
    Bucket<String> notes = client.bucket("conditions", Codec.text()).with(one());
    assertThat(notes.putIfAbsent("monday", "bread")).isTrue();
    assertThat(notes.putIfAbsent("monday", "milk")).isFalse();
    assertThat(node.get("/buckets/conditions/keys/monday").headers().map())
        .as("tag that identifies a write whose response was lost")
        .containsKey("X-Riak-Meta-Gramme-Write");

    Found<String> bread = notes.get("monday");
    assertThat(notes.putIfUnchanged("monday", "eggs", bread)).isTrue();
    assertThat(notes.putIfUnchanged("monday", "milk", bread)).isFalse();
    assertThat(notes.deleteIfUnchanged("monday", bread)).isFalse();
    assertThat(notes.get("monday").siblings()).containsExactly("eggs");

    assertThat(notes.deleteIfUnchanged("monday", notes.get("monday"))).isTrue();
    Found<String> nothing = notes.get("monday");
    assertThat(notes.putIfUnchanged("monday", "tea", nothing)).isTrue();
    assertThat(notes.putIfUnchanged("monday", "milk", nothing)).isFalse();
    assertThat(notes.putIfAbsent("monday", "milk")).isFalse();
  }

  @Test
  void queryReturnsAllBytesOfTermsAndKeysInPages() {
    Bucket<byte[]> blobs = client.bucket("indexed blobs", Codec.bytes()).with(one());
    Bucket<byte[]> indexed = blobs.indexing("a_bin", bytes -> List.of(Term.ofBytes(bytes)));
    List<Match> all = new ArrayList<>();
    for (Term term :
        List.of(Term.of(".."), Term.of("5 €/a+b,%"), Term.ofBytes(new byte[] {-123, -1}))) {
      all.add(new Match(term, Name.ofBytes(term.bytes())));
      indexed.put(Name.ofBytes(term.bytes()), term.bytes());
    }
    Query range = Query.range("a_bin", all.get(0).term(), all.get(2).term());
    MatchPage first = blobs.query(range, 2, "");
    assertThat(first.matches()).isEqualTo(all.subList(0, 2));
    assertThat(blobs.query(range, 2, first.continuation()))
        .isEqualTo(new MatchPage(all.subList(2, 3), ""));
    assertThat(blobs.query(range.matching("€/a\\+")).toList()).containsExactly(all.get(1));
    assertThat(blobs.query(Query.allKeys()).toList()).isEqualTo(all);
    for (Match each : all) {
      assertThat(blobs.query(Query.exact("a_bin", each.term())).toList()).containsExactly(each);
      assertThat(blobs.query(Query.keys(each.key(), each.key())).toList()).containsExactly(each);
      assertThat(blobs.get(each.key()).entries())
          .containsExactly(new IndexEntry("a_bin", each.term()));
    }
  }

  @Test
  void updateKeepsEntriesOfAllSiblings() {
    Bucket<String> words =
        client
            .bucket(BucketName.of("words").inType("siblings"), Codec.text())
            .with(one())
            .resolving(Resolver.merging(String::concat));
    Bucket<String> indexed = words.indexing("size_int", text -> List.of(Term.of(text.length())));
    indexed.put("k", "a");
    indexed.put("k", "bc");
    Query sizes = Query.range("size_int", -1, 10);
    words.update("k", "", text -> text + "d");
    assertThat(words.query(sizes).map(match -> match.term().text())).containsExactly("1", "2");
    indexed.update("k", "", text -> text + "e");
    assertThat(words.query(sizes).map(match -> match.term().text())).containsExactly("5");
  }

  @Test
  void rejectsUnknownBucketType() {
    Bucket<String> ghosts = client.bucket(BucketName.of("b").inType("ghosts"), Codec.text());
    assertThatExceptionOfType(RefusedRequestException.class).isThrownBy(() -> ghosts.get("k"));
    assertThatExceptionOfType(RefusedRequestException.class).isThrownBy(() -> ghosts.put("k", "v"));
    assertThatExceptionOfType(RefusedRequestException.class)
        .isThrownBy(() -> ghosts.query(Query.allKeys(), 1, ""));
  }

  private static Options one() {
    return Options.DEFAULTS.r(1).w(1);
  }

  private static String sorted(String letters) {
    StringBuilder sorted = new StringBuilder();
    letters
        .chars()
        .boxed()
        .collect(Collectors.toCollection(TreeSet::new))
        .forEach(sorted::appendCodePoint);
    return sorted.toString();
  }

  private static void ordered(String path, String document) throws Exception {
    HttpResponse<String> response = node.post(path, document);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
  }
}
