package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.session.ObjectRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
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

/** Batches, the import and {@code empty} in a ring of five. */
@Tag("ports")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BulkWorkTest {

  private static final int MEMBERS = 5;
  private static final int KEYS = 100;

  @TempDir private static Path folder;
  private static LocalRing ring;

  @BeforeAll
  static void start() throws Exception {
    ring = LocalRing.create(folder.resolve("ring"), MEMBERS, 16, 3);
    ring.configure("/buckets/single", "'n_val':1");
  }

  @AfterAll
  static void stop() throws Exception {
    ring.stop();
  }

  /** A slow machine makes replicas late, so each kind has many attempts. */
  @Test
  @Order(1)
  void readsFewerThanAllReplicas() throws Exception {
    importInto("counted");
    for (ObjectRequest request :
        List.of(
            batchOfReads("counted"),
            ObjectRequest.of("GET", "/buckets/counted/index/$bucket/_?values=true")))
      LocalRing.until(() -> readsDuring(() -> ring.send(request).isDone()) == 2 * KEYS);
    LocalRing.until(() -> readsDuring(() -> run("export", "counted").exit() == 0) == 2 * KEYS);
  }

  @Test
  @Order(2)
  void importsReadsAndEmptiesWithOneReplica() throws Exception {
    importReadAndEmpty("single");
  }

  @Test
  @Order(3)
  void importsReadsAndEmptiesWithoutAMember() throws Exception {
    ring.stop(MEMBERS - 1);
    importReadAndEmpty("degraded");
  }

  private static void importReadAndEmpty(String bucket) throws Exception {
    importInto(bucket);
    assertThat(ring.send(batchOfReads(bucket)).text())
        .contains(IntStream.range(0, KEYS).mapToObj(key -> "\"row " + key + '"').toList());
    assertThat(run("empty", bucket, "--yes").out()).startsWith("Deleted " + KEYS + " keys");
    assertThat(run("count", bucket).out()).isEqualTo("0\n");
  }

  private static void importInto(String bucket) throws Exception {
    Path rows = folder.resolve(bucket + ".csv");
    Files.writeString(
        rows,
        IntStream.range(0, KEYS)
            .mapToObj(key -> "k" + key + ",row " + key + "\n")
            .collect(Collectors.joining("", "id,text\n", "")));
    String state = folder.resolve("state").toString();
    CommandRun run =
        run("import", rows.toString(), "--bucket", bucket, "--key", "id", "--state", state);
    assertThat(run.exit()).as(run::err).isZero();
  }

  private static ObjectRequest batchOfReads(String bucket) {
    return LocalRing.json(
        "POST", "/buckets/" + bucket + "/batch", "{'get':" + list(key -> "'k" + key + "'") + "}");
  }

  private static String list(IntFunction<String> item) {
    return IntStream.range(0, KEYS).mapToObj(item).collect(Collectors.joining(",", "[", "]"));
  }

  private static long readsDuring(Callable<Boolean> work) throws Exception {
    long before = reads();
    assertThat(work.call()).isTrue();
    return reads() - before;
  }

  private static long reads() throws Exception {
    long sum = 0;
    for (int member = 0; member < MEMBERS; member++)
      sum += ring.read(member, "/stats").path("vnode_gets_total").asLong();
    return sum;
  }

  private static CommandRun run(String... arguments) {
    return CommandRun.at(ring.address(), "", arguments);
  }
}
