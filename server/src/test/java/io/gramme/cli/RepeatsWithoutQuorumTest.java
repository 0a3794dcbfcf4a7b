package io.gramme.cli;

import static io.gramme.cli.LocalRing.json;
import static io.gramme.cli.LocalRing.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.session.ObjectRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Writes need all three members, and one is down. A write then fails, but reads show its effect.
 * Its repeat must fail too. The first tests show that a repeat costs little while all members run.
 */
@Tag("ports")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RepeatsWithoutQuorumTest {

  private static final int MEMBERS = 3;
  private static final String CARTS = "/types/carts/buckets/";
  private static final String SESSIONS = "/types/sessions/buckets/b/keys/";
  private static final String SETS = "/types/sets/buckets/b/";
  private static final String EXPIRES_IN = "X-Gramme-Expires-In";

  @TempDir private static Path folder;
  private static LocalRing ring;
  private static boolean isMemberDown;

  @BeforeAll
  static void start() throws Exception {
    ring = LocalRing.create(folder.resolve("ring"), MEMBERS, 4, MEMBERS);
    ring.createType("carts", "'w':'all','allow_mult':true");
    ring.createType("sessions", "'w':'all','allow_mult':false");
    ring.createType("sets", "'w':'all','datatype':'set'");
    for (String key : List.of("plain", "token", "conditional", "batch"))
      ring.change(put(CARTS + "b/keys/" + key, "tea"));
    for (String bucket : List.of("whole", "part"))
      ring.change(put(CARTS + bucket + "/keys/ann", "tea"));
    for (String key : List.of("ann", "bob"))
      ring.change(put(SESSIONS + key, "in").with(EXPIRES_IN, "1000"));
    ring.change(json("POST", SETS + "datatypes/ann", "{'add':'tea'}"));
  }

  @AfterAll
  static void stop() throws Exception {
    ring.stop();
  }

  private static void stopMember() throws Exception {
    if (!isMemberDown) ring.stop(MEMBERS - 1);
    isMemberDown = true;
  }

  /** A few keys have reads of their own. */
  @ParameterizedTest
  @ValueSource(ints = {1, 100})
  @Order(1)
  void repeatedImportWritesNoRecord(int keys) throws Exception {
    assertThat(importInto("equal" + keys, keys).exit()).isZero();
    long before = writes();
    assertThat(importInto("equal" + keys, keys).out()).contains(keys + " equal");
    assertThat(writes()).isEqualTo(before);
  }

  @Test
  @Order(1)
  void repeatedEmptyWritesNoTombstone() throws Exception {
    importInto("emptied", 20);
    assertThat(run("empty", "emptied", "--yes").exit()).isZero();
    long before = writes();
    assertThat(run("empty", "emptied", "--yes").out()).startsWith("Deleted 0 keys");
    assertThat(writes()).isEqualTo(before);
  }

  @Test
  @Order(1)
  void repeatedRenewalOnlyReads() throws Exception {
    ring.change(renewal("bob"));
    long before = writes();
    ring.change(renewal("bob"));
    assertThat(writes()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {CARTS + "b/keys/plain", CARTS + "b/keys/token?token=true", SETS + "keys/ann"})
  void failsRepeatedDelete(String path) throws Exception {
    stopMember();
    ObjectRequest delete = ObjectRequest.of("DELETE", path);
    assertThat(ring.send(delete).status()).isEqualTo(503);
    LocalRing.until(() ->
        ring.get(path.replace("/sets/buckets/b/keys", "/sets/buckets/b/datatypes")).status()
            == 404);
    assertThat(ring.send(delete).status()).isEqualTo(503);
  }

  @Test
  void failsRepeatedDeleteOfABatch() throws Exception {
    stopMember();
    ObjectRequest delete =
        json("POST", CARTS + "b/batch", "{'write':[{'key':'batch','delete':true}]}");
    for (int attempt = 0; attempt < 2; attempt++)
      assertThat(ring.send(delete).text()).contains("\"status\":503");
  }

  /** After 412, the Java client would find its first attempt by a read. */
  @Test
  void failsRepeatWhoseFirstAttemptBreaksItsCondition() throws Exception {
    stopMember();
    String tag = ring.get(CARTS + "b/keys/conditional").header("etag").orElseThrow();
    String identity = 1_000 * System.currentTimeMillis() + " 5eed repeat";
    for (ObjectRequest request :
        List.of(
            put(CARTS + "b/keys/new", "tea").with("If-None-Match", "*"),
            ObjectRequest.of("DELETE", CARTS + "b/keys/conditional").with("If-Match", tag)))
      for (int attempt = 0; attempt < 2; attempt++)
        assertThat(ring.send(request.with("X-Gramme-Write", identity)).status()).isEqualTo(503);
  }

  @Test
  void reportsFailureOfRepeatedRenewal() throws Exception {
    stopMember();
    for (int attempt = 0; attempt < 2; attempt++)
      assertThat(ring.send(renewal("ann")).status()).isEqualTo(503);
    String seconds = ring.get(SESSIONS + "ann").header("x-gramme-expires-in").orElseThrow();
    assertThat(Long.parseLong(seconds)).isLessThanOrEqualTo(1000);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 20})
  void failsRepeatedImport(int keys) throws Exception {
    stopMember();
    assertThat(importInto("rows" + keys, keys).exit()).isNotZero();
    assertThat(ring.get(CARTS + "rows" + keys + "/keys/k0").status()).isEqualTo(200);
    assertThat(importInto("rows" + keys, keys).err()).contains("too few primaries have confirmed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"whole", "part --prefix an"})
  void failsEmptyAfterADeleteWithoutQuorum(String selection) throws Exception {
    stopMember();
    ring.send(ObjectRequest.of("DELETE", CARTS + selection.split(" ")[0] + "/keys/ann"));
    assertThat(run(("empty " + selection + " --yes").split(" ")).err())
        .contains("The key ann cannot be deleted");
  }

  @Test
  void emptiesPrefixBesideADeleteWithoutQuorum() throws Exception {
    stopMember();
    for (String key : List.of("am", "ao")) {
      ring.send(put(CARTS + "beside/keys/" + key, "tea"));
      ring.send(ObjectRequest.of("DELETE", CARTS + "beside/keys/" + key));
    }
    assertThat(run("empty", "beside", "--prefix", "an", "--yes").exit()).isZero();
  }

  private static ObjectRequest renewal(String key) {
    return ObjectRequest.of("PATCH", SESSIONS + key).with(EXPIRES_IN, "9000");
  }

  private static CommandRun importInto(String bucket, int keys) throws Exception {
    Path rows = folder.resolve(bucket + ".csv");
    Files.writeString(
        rows,
        IntStream.range(0, keys)
            .mapToObj(key -> "k" + key + ",row\n")
            .collect(Collectors.joining("", "id,text\n", "")));
    String state = folder.resolve("state-" + bucket).toString();
    return run("import", rows.toString(), "--bucket", bucket, "--key", "id", "--state", state);
  }

  private static long writes() throws Exception {
    long sum = 0;
    for (int member = 0; member < MEMBERS; member++)
      sum += ring.read(member, "/stats").path("vnode_puts_total").asLong();
    return sum;
  }

  private static CommandRun run(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--type", "carts"));
    return CommandRun.pausing(
        LocalRing.CLIENT, ring.address(), pause -> {}, all.toArray(String[]::new));
  }
}
