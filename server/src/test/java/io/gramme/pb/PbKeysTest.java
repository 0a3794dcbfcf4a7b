package io.gramme.pb;

import static io.gramme.pb.PbKeys.bytes;
import static io.gramme.pb.PbKeys.content;
import static io.gramme.pb.PbKeys.pair;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.gramme.pb.wire.Content;
import io.gramme.pb.wire.GetResponse;
import io.gramme.pb.wire.PutResponse;
import io.gramme.process.WholeNode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gets, puts and deletes at the Protocol Buffers port of a whole node. */
class PbKeysTest {

  private static final GetResponse NOT_FOUND = GetResponse.getDefaultInstance();

  @TempDir static Path directory;

  private static WholeNode node;
  private static PbConnection pb;
  private static PbKeys keys;

  @BeforeAll
  static void start() throws Exception {
    node = WholeNode.start(directory, "gramme.http.max-value-bytes = 600 KiB");
    assertThat(node.post("/types/carts", "{\"props\":{}}").statusCode()).isBetween(200, 299);
    pb = node.connect();
    keys = new PbKeys(pb, "carts", "b");
  }

  @AfterAll
  static void stop() throws Exception {
    pb.close();
    node.stop();
  }

  private static String path(String key) {
    return "/types/carts/buckets/b/keys/" + key;
  }

  private static List<String> values(List<Content> contents) {
    return contents.stream().map(content -> content.getValue().toStringUtf8()).toList();
  }

  private static List<String> values(String key) throws Exception {
    return values(keys.get(key).getContentList());
  }

  @Test
  void returnsEmptyResponsesForAbsentKeyAndPlainPut() throws Exception {
    assertThat(keys.send(keys.toGet("absent").setDeletedvclock(true))).isEqualTo(NOT_FOUND);
    keys.send(keys.toDelete("absent"));
    pb.call(PbKeys.PUT, keys.toPut("plain", "x").build(), PbKeys.PUT + 1);
  }

  @Test
  void usesDefaultTypeWhenTypeIsAbsent() throws Exception {
    keys.send(keys.toPut("untyped", "x").clearType());
    assertThat(node.get("/buckets/b/keys/untyped").body()).isEqualTo("x");
  }

  @Test
  void returnsSameBytesForWriteAndNextRead() throws Exception {
    Content.Builder sent = content("x").setVtag(bytes("mine")).setLastMod(1);
    PutResponse written = keys.send(keys.toPut("same", sent).setReturnBody(true));
    GetResponse read = keys.get("same");
    assertThat(written.hasKey()).isFalse();
    assertThat(read.getVclock()).isNotEmpty().isEqualTo(written.getVclock());
    assertThat(read.getContentList()).isEqualTo(written.getContentList());
    Content content = read.getContent(0);
    assertThat(node.get(path("same")).headers().firstValue("ETag"))
        .contains('"' + content.getVtag().toStringUtf8() + '"');
    assertThat((long) content.getLastMod()).isCloseTo(Instant.now().getEpochSecond(), within(600L));
    assertThat(content.hasContentType() || content.hasDeleted()).isFalse();
  }

  @Test
  void sortsSiblingsByUnsignedBytesAndReplacesThemWithContext() throws Exception {
    for (String value : List.of("d", "\u00c3\u00a4", "b", "e", "a", "c"))
      keys.send(keys.toPut("sorted", value));
    GetResponse read = keys.get("sorted");
    assertThat(values(read.getContentList())).containsExactly("a", "b", "c", "d", "e", "ä");
    keys.send(keys.toPut("sorted", "merged").setVclock(read.getVclock()));
    assertThat(values("sorted")).containsExactly("merged");
  }

  @Test
  void acceptsContextsOfHttpAsTextAndAsBytes() throws Exception {
    node.put(path("http"), "1");
    keys.send(keys.toPut("http", "2").setVclock(bytes(httpContext())));
    ByteString decoded = ByteString.copyFrom(Base64.getDecoder().decode(httpContext()));
    keys.send(keys.toPut("http", "3").setVclock(decoded));
    assertThat(values("http")).containsExactly("3");
    assertThat(keys.error(keys.toPut("http", "4").setVclock(decoded.substring(1))))
        .startsWith("invalid context: ");
  }

  private static String httpContext() throws Exception {
    return node.get(path("http")).headers().firstValue("X-Riak-Vclock").orElseThrow();
  }

  @Test
  void returnsContextOfDeletedKeyOnlyOnRequest() throws Exception {
    keys.send(keys.toPut("gone", "x"));
    keys.send(keys.toDelete("gone").setVclock(ByteString.EMPTY));
    assertThat(keys.get("gone")).isEqualTo(NOT_FOUND);
    GetResponse deleted = keys.send(keys.toGet("gone").setDeletedvclock(true));
    assertThat(deleted.getVclock()).isNotEmpty();
    assertThat(deleted.getContentList()).isEmpty();
    keys.send(keys.toPut("gone", "again"));
    assertThat(values("gone")).containsExactly("again");
  }

  @Test
  void returnsTombstoneBesideConcurrentValue() throws Exception {
    ByteString first = keys.send(keys.toPut("beside", "1").setReturnHead(true)).getVclock();
    keys.send(keys.toPut("beside", "2").setVclock(first));
    keys.send(keys.toDelete("beside").setVclock(first));
    List<Content> contents = keys.get("beside").getContentList();
    assertThat(values(contents)).containsExactly("", "2");
    assertThat(contents).map(Content::getDeleted).containsExactly(true, false);
    assertThat(contents).allMatch(Content::hasValue);
  }

  @Test
  void deletesKeyWhenContentIsDeleted() throws Exception {
    keys.send(keys.toPut("marked", "x"));
    Content.Builder deleted = content("").setDeleted(true);
    assertThat(keys.error(keys.toPut("marked", deleted).setIfNotModified(true)))
        .isEqualTo("modified");
    keys.send(keys.toPut("marked", deleted));
    assertThat(keys.get("marked")).isEqualTo(NOT_FOUND);
  }

  @Test
  void returnsUnchangedWithoutValuesForCurrentContext() throws Exception {
    ByteString first = keys.send(keys.toPut("cached", "1").setReturnHead(true)).getVclock();
    assertThat(keys.send(keys.toGet("cached").setIfModified(first)))
        .isEqualTo(GetResponse.newBuilder().setVclock(first).setUnchanged(true).build());
    keys.send(keys.toPut("cached", "2").setVclock(first));
    assertThat(keys.send(keys.toGet("cached").setIfModified(first))).isEqualTo(keys.get("cached"));
  }

  @Test
  void expiresValueWithLifetimeOfBucketAlsoForIfModified() throws Exception {
    node.post("/types/brief", "{\"props\":{\"gramme_expires_in\":1}}");
    PbKeys brief = new PbKeys(pb, "brief", "b");
    ByteString context = brief.send(brief.toPut("k", "x").setReturnHead(true)).getVclock();
    await().until(() -> brief.send(brief.toGet("k").setIfModified(context)).equals(NOT_FOUND));
  }

  @Test
  void returnsEverythingExceptValuesForHead() throws Exception {
    Content.Builder sent = content("x").addUsermeta(pair("a", "1"));
    PutResponse written = keys.send(keys.toPut("head", sent).setReturnHead(true));
    Content head = keys.get("head").getContent(0).toBuilder().setValue(ByteString.EMPTY).build();
    assertThat(written.getContentList()).containsExactly(head);
    assertThat(keys.send(keys.toGet("head").setHead(true)).getContentList()).containsExactly(head);
  }

  @Test
  void returnsGeneratedKey() throws Exception {
    PutResponse written = keys.send(keys.toPut("", "new").clearKey());
    assertThat(written).isEqualTo(PutResponse.newBuilder().setKey(written.getKey()).build());
    assertThat(values(written.getKey().toStringUtf8())).containsExactly("new");
  }

  @Test
  void writesWithIfNoneMatchOnlyWhenKeyHasNoValue() throws Exception {
    keys.send(keys.toPut("once", "1").setIfNoneMatch(true));
    assertThat(keys.error(keys.toPut("once", "2").setIfNoneMatch(true))).isEqualTo("match_found");
    assertThat(values("once")).containsExactly("1");
    keys.send(keys.toDelete("once"));
    keys.send(keys.toPut("once", "3").setIfNoneMatch(true));
    assertThat(values("once")).containsExactly("3");
  }

  @Test
  void writesWithIfNotModifiedOnlyForCurrentContext() throws Exception {
    assertThat(keys.error(keys.toPut("cas", "0").setIfNotModified(true))).isEqualTo("notfound");
    ByteString first = keys.send(keys.toPut("cas", "1").setReturnHead(true)).getVclock();
    keys.send(keys.toPut("cas", "2").setIfNotModified(true).setVclock(first));
    assertThat(keys.error(keys.toPut("cas", "3").setIfNotModified(true).setVclock(first)))
        .isEqualTo("modified");
    assertThat(values("cas")).containsExactly("2");
    keys.send(keys.toDelete("cas"));
    ByteString deleted = keys.send(keys.toGet("cas").setDeletedvclock(true)).getVclock();
    assertThat(keys.error(keys.toPut("cas", "4").setIfNotModified(true).setVclock(deleted)))
        .isEqualTo("notfound");
  }

  @Test
  void rejectsInvalidNames() throws Exception {
    assertThat(keys.error(keys.toGet(""))).isEqualTo("Key cannot be zero-length");
    assertThat(keys.error(keys.toPut("", "x"))).isEqualTo("Key cannot be zero-length");
    assertThat(keys.error(keys.toDelete("k").clearBucket()))
        .isEqualTo("Bucket cannot be zero-length");
    assertThat(keys.error(keys.toGet("k").setType(ByteString.EMPTY)))
        .isEqualTo("Type cannot be zero-length");
    for (String type : List.of("T", "no/name"))
      assertThat(keys.error(keys.toGet("k").setType(bytes(type))))
          .isEqualTo("No bucket-type named '" + type + "'");
    assertThat(keys.get("k".repeat(4096))).isEqualTo(NOT_FOUND);
    assertThat(keys.error(keys.toGet("k".repeat(4097)))).isEqualTo("a key has at most 4096 bytes");
    assertThat(keys.error(keys.toGet("k").setBucket(bytes("b".repeat(4097)))))
        .isEqualTo("a bucket's name has at most 4096 bytes");
  }

  @Test
  void checksQuorumsAndRareOptions() throws Exception {
    int all = (int) 4_294_967_292L;
    keys.send(keys.toPut("q", "x").setW(all).setNVal(3).setSloppyQuorum(false).setTimeout(-1));
    assertThat(
            List.of(
                keys.error(keys.toGet("q").setR(4)),
                keys.error(keys.toGet("q").setPr(-1)),
                keys.error(keys.toGet("q").setNVal(2)),
                keys.error(keys.toPut("q", "y").setDw(4)),
                keys.error(keys.toPut("q", "y").setNodeConfirms(4)),
                keys.error(keys.toDelete("absent").setW(4))))
        .containsOnly("{n_val_violation,3}");
    assertThat(keys.error(keys.toGet("q").setR(0))).isEqualTo("r must be 1 or more");
    assertThat(keys.error(keys.toPut("q", "y").setAsis(true))).startsWith("asis is not supported");
    assertThat(keys.error(keys.toGet("q").setR(2))).isEqualTo("{r_val_unsatisfied,2,1}");
    assertThat(values("q")).containsExactly("x");
  }

  @Test
  void rejectsInvalidContents() throws Exception {
    assertThat(keys.error(keys.toPut("bad", "").clearContent()))
        .startsWith("Message decoding error: ");
    assertThat(keys.error(keys.toPut("bad", content("").addIndexes(pair("age", "1")))))
        .isEqualTo("{precommit_fail,[{unknown_field_type,<<\"age\">>}]}");
    assertThat(keys.error(keys.toPut("bad", content("").addIndexes(pair("age_int", "1, 2")))))
        .isEqualTo("{precommit_fail,[{field_parsing_failed,<<\"age_int\">>}]}");
    assertThat(keys.get("bad")).isEqualTo(NOT_FOUND);
  }

  @Test
  void limitsValueAndMetadata() throws Exception {
    String largest = "x".repeat(600 << 10);
    keys.send(keys.toPut("large", largest));
    assertThat(values("large")).containsExactly(largest);
    assertThat(keys.error(keys.toPut("large", largest + "x")))
        .isEqualTo("a value has at most 614400 bytes");
    Content.Builder escaped = content("").addUsermeta(pair("a", "\n".repeat(22_000)));
    assertThat(keys.error(keys.toPut("large", escaped))).endsWith("together at most 65536 bytes");
    Content.Builder many = content("");
    for (int i = 0; i < 1024; i++) many.addUsermeta(pair("m" + i, ""));
    keys.send(keys.toPut("many", many));
    assertThat(keys.error(keys.toPut("many", many.addIndexes(pair("a_bin", "x")))))
        .startsWith("a value has at most 1024 entries");
  }

  @Test
  void rejectsResponseWhoseIndexEntriesWouldFillMemory() throws Exception {
    String name = "x-riak-index-" + "n".repeat(200) + "_int";
    for (int i = 0; i < 2; i++) node.put(path("terms"), "v" + i, name, "1,".repeat(30_000) + "1");
    assertThat(keys.error(keys.toGet("terms"))).endsWith("read and merge them over HTTP");
  }

  @Test
  void readsAndDeletesDataTypeButStoresNoValue() throws Exception {
    node.post("/types/hits", "{\"props\":{\"datatype\":\"counter\"}}");
    node.post("/types/hits/buckets/b/datatypes/k", "{\"increment\":5}");
    PbKeys hits = new PbKeys(pb, "hits", "b");
    assertThat(hits.error(hits.toPut("k", "x"))).startsWith("buckets of this type contain a count");
    assertThat(values(hits.get("k").getContentList()))
        .containsExactly("{\"type\":\"counter\",\"value\":5}");
    hits.send(hits.toDelete("k"));
    assertThat(hits.get("k")).isEqualTo(NOT_FOUND);
  }
}
