package io.gramme.cli;

import static io.gramme.pb.PbKeys.bytes;
import static io.gramme.pb.PbKeys.content;
import static io.gramme.pb.PbKeys.link;
import static io.gramme.pb.PbKeys.pair;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.client.BucketName;
import io.gramme.client.ClientSettings;
import io.gramme.client.Codec;
import io.gramme.client.GrammeClient;
import io.gramme.client.Options;
import io.gramme.http.RawConnection;
import io.gramme.pb.PbKeys;
import io.gramme.pb.wire.Content;
import io.gramme.pb.wire.Pair;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Metadata of any bytes are the same at both ports and after a restore, and break no client. */
@Tag("cluster")
class MetadataOfBothPortsTest {

  private static final int KEYS = 40;
  private static final String PATH = "/types/carts/buckets/b/keys/";
  private static final List<String> PIECES =
      List.of(
          "a",
          "b",
          "X-Riak-Meta-",
          "text/plain",
          "; charset=",
          ",",
          ", ",
          " ",
          "\"",
          "%41",
          "+",
          "/",
          ">",
          "\0",
          "\u00e9",
          "\u00c4\u008a",
          "\r\nX-Injected: 1",
          "\r\n\r\n");

  /** The headers of a value or a sibling, and the lines of a body with siblings. */
  private static final String EXPECTED_LINE =
      "(?s)(X-Riak-Meta-[^\\s:]*|x-riak-index-[^\\s:]*|Content-(Type|Length|Encoding)|Link|E[Tt]ag"
          + "|Last-Modified|X-Riak-Vclock|Vary|Cache-Control|X-Content-Type-Options|Content-Security-Policy"
          + "|X-Gramme-(Ring|Late|Siblings)|Date|Server): [^\\x00-\\x08\\x0a-\\x1f\\x7f]*|--\\w+(--)?|v[01]|";

  @TempDir static Path directory;

  private static final List<List<Content>> SENT = new ArrayList<>();
  private static LocalRing ring;
  private static PbKeys keys;

  /** Keys with an odd number have two siblings. */
  @BeforeAll
  static void writeRandomMetadata() throws Exception {
    ring = LocalRing.create(directory.resolve("source"), 1, 8);
    ring.createType("carts", "");
    keys = new PbKeys(ring.connect(), "carts", "b");
    Random random = new Random(1);
    for (int key = 0; key < KEYS; key++) {
      SENT.add(new ArrayList<>());
      for (int sibling = 0; sibling <= key % 2; sibling++) {
        Content.Builder content = randomContent(random, "v" + sibling);
        keys.send(keys.toPut("k" + key, content));
        SENT.get(key).add(comparable(content.build()));
      }
    }
  }

  @AfterAll
  static void stop() throws Exception {
    keys.pb().close();
    ring.stop();
  }

  private static Content.Builder randomContent(Random random, String value) {
    Content.Builder content = content(value);
    if (random.nextBoolean()) content.setContentType(bytes("a/b" + text(random)));
    if (random.nextBoolean()) content.setCharset(bytes(text(random) + "c"));
    if (random.nextBoolean()) content.setContentEncoding(bytes(text(random) + "e"));
    for (int i = random.nextInt(5); i > 0; i--) {
      String prefix = random.nextBoolean() ? "X-Riak-Meta-" : "";
      content.addUsermeta(pair(prefix + text(random), text(random)));
      content.addIndexes(pair((random.nextBoolean() ? "" : "\n") + "i_bin", text(random)));
      content.addLinks(link(text(random), text(random), text(random)));
    }
    return content;
  }

  private static String text(Random random) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(3); i > 0; i--)
      text.append(PIECES.get(random.nextInt(PIECES.size())));
    return text.toString();
  }

  /** Without what the node adds, and with sorted index entries. */
  private static Content comparable(Content content) {
    List<Pair> indexes =
        content.getIndexesList().stream().sorted(Comparator.comparing(Pair::toString)).toList();
    return content.toBuilder()
        .clearVtag()
        .clearLastMod()
        .clearLastModUsecs()
        .clearIndexes()
        .addAllIndexes(indexes)
        .build();
  }

  private static List<Content> read(PbKeys from, String key) throws Exception {
    return from.get(key).getContentList().stream()
        .map(MetadataOfBothPortsTest::comparable)
        .toList();
  }

  private static RawConnection http() {
    return new RawConnection(Integer.parseInt(ring.address().split(":")[1]));
  }

  @Test
  void returnsSentMetadataBeforeAndAfterRestore() throws Exception {
    ring.backUp(Instant.now());
    LocalRing target = LocalRing.create(directory.resolve("target"), 1, 8);
    try (var pb = target.connect()) {
      RestoreRun run = RestoreRun.of(ring.backups(), target.address());
      assertThat(run.exit()).as("%s", run).isZero();
      for (int key = 0; key < KEYS; key++) {
        assertThat(read(keys, "k" + key)).isEqualTo(SENT.get(key));
        assertThat(read(new PbKeys(pb, "carts", "b"), "k" + key)).isEqualTo(SENT.get(key));
      }
    } finally {
      target.stop();
    }
  }

  @Test
  void addsNoOtherHeaderToResponsesAndSiblings() {
    try (RawConnection http = http()) {
      for (int key = 0; key < KEYS; key++) {
        var response = http.send("GET " + PATH + "k" + key + " HTTP/1.1\nAccept: */*, multipart/*");
        assertThat(response.status()).isEqualTo(key % 2 == 0 ? 200 : 300);
        assertThat(response.headerLines()).allMatch(line -> line.matches(EXPECTED_LINE));
        assertThat(response.body().split("\r\n"))
            .allMatch(line -> line.matches(EXPECTED_LINE))
            .contains("v" + key % 2);
      }
    }
  }

  @Test
  void returnsAllValuesToJavaClient() {
    try (GrammeClient client = GrammeClient.connect(ClientSettings.of(ring.address()))) {
      var bucket =
          client
              .bucket(BucketName.of("b").inType("carts"), Codec.text())
              .with(Options.DEFAULTS.r(1));
      for (int key = 0; key < KEYS; key++)
        assertThat(bucket.get("k" + key).siblings()).hasSameSizeAs(SENT.get(key));
    }
  }

  @Test
  void returnsSiblingsAsJsonAndToCommandLine() throws Exception {
    for (int key = 1; key < KEYS; key += 2) {
      ObjectRequest get = ObjectRequest.of("GET", PATH + "k" + key);
      byte[] json = ring.send(get.with("Accept", "application/json")).body();
      assertThat(new JsonMapper().readTree(json).path("siblings")).hasSize(2);
      StringWriter out = new StringWriter();
      new Gramme(LocalRing.CLIENT, ring.address())
          .commandLine()
          .setOut(new PrintWriter(out, true))
          .execute("get", "--type", "carts", "--siblings", "b/k" + key);
      assertThat(out.toString().lines()).hasSize(4).contains("v0", "v1");
    }
  }

  @Test
  void showsValidHeadersOverHttp() throws Exception {
    Content.Builder content =
        content("x")
            .setContentType(bytes("text/plain"))
            .setCharset(bytes("utf-8"))
            .setContentEncoding(bytes("identity"))
            .addUsermeta(pair("X-Riak-Meta-aB", "Ren\u00e9"))
            .addUsermeta(pair("color", "red"))
            .addUsermeta(pair("Content-Length", "7"))
            .addUsermeta(pair("hidden", "a\nb"))
            .addIndexes(pair("Age_int", "1"))
            .addIndexes(pair("age_int", "-2"))
            .addIndexes(pair("name_bin", "Doe, Jo"))
            .addLinks(link("b", "k/1", "my tag"));
    keys.send(keys.toPut("shown", content));
    keys.send(keys.toPut("bare", content("x")));
    try (RawConnection http = http()) {
      assertThat(http.send("GET " + PATH + "shown HTTP/1.1").headerLines())
          .contains(
              "Content-Type: text/plain; charset=utf-8",
              "Content-Encoding: identity",
              "X-Riak-Meta-aB: Ren\u00e9",
              "X-Riak-Meta-color: red",
              "X-Riak-Meta-Content-Length: 7",
              "x-riak-index-age_int: 1, -2",
              "x-riak-index-name_bin: Doe, Jo",
              "Link: </buckets/b/keys/k%2F1>; riaktag=\"my+tag\", </buckets/b>; rel=\"up\"")
          .noneMatch(line -> line.contains("hidden"));
      assertThat(http.send("GET " + PATH + "bare HTTP/1.1").headerLines())
          .contains("Content-Type: application/octet-stream");
    }
  }

  @Test
  void returnsHeadersOfHttpAsFields() throws Exception {
    try (RawConnection http = http()) {
      http.send(
          "PUT "
              + PATH
              + "http HTTP/1.1\nContent-Type: text/plain;charset=\"utf-8\"\n"
              + "Content-Encoding: gzip\nContent-Encoding: br\nx-riak-meta-name: Ren\u00e9\n"
              + "X-Riak-Index-N_int: 1 ,2\nx-riak-index-t_bin: a,b, \u00ff\n"
              + "Link: </riak/b/k%2F1>; riaktag=\"\u00e9, or\", </types/t/buckets/c/keys/k>;"
              + " riaktag=up\n\nx");
    }
    Content.Builder expected =
        content("x")
            .setContentType(bytes("text/plain"))
            .setCharset(bytes("utf-8"))
            .setContentEncoding(bytes("gzip, br"))
            .addUsermeta(pair("X-Riak-Meta-Name", "Ren\u00e9"))
            .addAllIndexes(List.of(pair("n_int", "1"), pair("n_int", "2")))
            .addAllIndexes(List.of(pair("t_bin", "a,b"), pair("t_bin", "\u00ff")))
            .addAllLinks(List.of(link("b", "k/1", "\u00e9, or"), link("c", "k", "up")));
    assertThat(read(keys, "http")).containsExactly(comparable(expected.build()));
  }
}
