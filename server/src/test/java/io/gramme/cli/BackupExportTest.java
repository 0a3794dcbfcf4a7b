package io.gramme.cli;

import static io.gramme.cli.LocalRing.json;
import static io.gramme.cli.LocalRing.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.session.ObjectRequest;
import io.gramme.redis.RedisConnection;
import io.gramme.service.backup.files.BackupManifest;
import io.gramme.service.backup.files.BackupSelection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Exports from the backups of a ring of five, and brings its buckets back while eve is down. Eve's
 * backup precedes half of the writes, so its replicas are stale.
 */
@Tag("copies")
class BackupExportTest {

  private static final int EVE = 4;
  private static final String LIFETIME = "X-Gramme-Expires-In";
  private static final String NAME = "/types/names/buckets/users/keys/ann";
  private static final String SESSION = "/buckets/sessions/keys/ann";

  @TempDir static Path folder;
  @TempDir Path own;

  private static LocalRing ring;
  private static Path live;

  @BeforeAll
  static void backUpRing() throws Exception {
    ring = LocalRing.create(folder, 5, 8, 3);
    RandomContents contents = new RandomContents(new Random(1));
    contents.configure(ring);
    configureKinds();
    contents.write(ring, 120);
    writeKinds("first");
    ring.awaitSettled();
    Instant run = Instant.now();
    ring.backUp(run);
    ring.stop(EVE);
    contents.write(ring, 120);
    writeKinds("second");
    ring.forceSiblings("/buckets/former-siblings", false);
    ring.backUp(run);
    ring.start(EVE);
    ring.awaitSettled();
    contents.awaitExpiries();
    live = folder.resolve("live.jsonl");
    done("export", "-o", live);
    ring.stop(EVE);
  }

  private static void configureKinds() throws Exception {
    ring.createType("names", "'gramme_consistent':true");
    ring.createType("redis", "'gramme_consistent':true");
    ring.createType("counters", "'datatype':'counter'");
    ring.createType("maps", "'datatype':'map','gramme_expires_in':9999");
    ring.createType("lists", "'allow_mult':true");
    ring.createType("single", "'n_val':1");
    ring.configure("/buckets/people", "'gramme_indexes':{'city_bin':'/city'}");
    ring.configure("/buckets/queue", "'gramme_expires_in':60");
    ring.forceSiblings("/buckets/former-siblings", true);
    ring.change(put(SESSION, "open").with(LIFETIME, "5000"));
  }

  private static void writeKinds(String word) throws Exception {
    LocalRing.until(() -> ring.send(put(NAME, word)).isDone());
    ring.change(put("/types/lists/buckets/carts/keys/ann", word));
    ring.change(put("/buckets/former-siblings/keys/ann", word));
    ring.change(put("/buckets/notes/keys/monday", word));
    ring.change(
        json("PUT", "/buckets/people/keys/" + word, "{'city':'Oslo'}")
            .with("X-Riak-Index-n_int", "7"));
    ring.change(
        json("POST", "/types/maps/buckets/carts/datatypes/ann", "{'update':{'tea_counter':2}}"));
    for (String key : List.of("visits/datatypes/a", "sales/datatypes/a", "sales/datatypes/b"))
      ring.change(json("POST", "/types/counters/buckets/" + key, "{'increment':5}"));
    done("renew", "sessions/ann", "--expires-in", "9999");
    try (RedisConnection redis = ring.connectRedis(0)) {
      LocalRing.until(() -> redis.call("HSET cart " + word + " 1").startsWith(":"));
      LocalRing.until(() -> redis.call("SADD tags " + word).startsWith(":"));
    }
  }

  @AfterAll
  static void stop() throws Exception {
    ring.stop();
  }

  @Test
  void equalsLiveExportOfThatTime() throws Exception {
    Path file = own.resolve("all.jsonl");
    Path work = own.resolve("work");
    CommandRun run = export("--from-backup", ring.backups(), "--work", work, "-o", file);

    assertThat(run.exit()).as("%s", run).isZero();
    assertThat(run.err()).startsWith("Reads the backups of ann, bob").doesNotContain("Warning");
    assertThat(file).hasSameTextualContentAs(live).content().contains("\"queue\"", "redis-hash");
    assertThat(work).isEmptyDirectory();

    Path table = own.resolve("people.csv");
    export(
        "people", "--format=csv", "--key-column=id", "--from-backup", ring.backups(), "-o", table);
    assertThat(table).hasContent("id,city\nfirst,Oslo\nsecond,Oslo\n");
  }

  @ParameterizedTest
  @CsvSource({
    "default, people, /buckets/people/index/city_bin/Oslo, second, --add-missing",
    "default, people, /buckets/people/index/n_int/7, first, --overwrite",
    "default, sessions, /buckets/sessions/keys/ann, open, --add-missing",
    "lists, carts, /types/lists/buckets/carts/keys/ann, Siblings, --add-missing",
    "counters, visits, /types/counters/buckets/visits/datatypes/a, :10, --add-missing",
    "counters, visits, /types/counters/buckets/visits/datatypes/a, :10, --overwrite",
    "maps, carts, /types/maps/buckets/carts/datatypes/ann, :4, --add-missing",
    "names, users, /types/names/buckets/users/keys/ann, second, --add-missing",
    "names, users, /types/names/buckets/users/keys/ann, second, --overwrite",
    "redis, db0, /types/redis/buckets/db0/keys/cart, second, --add-missing"
  })
  void undoesEmptyOnceAlsoWhenImportIsRepeated(
      String type, String bucket, String path, String text, String option) throws Exception {
    done("empty", bucket, "--type", type, "--yes");
    assertThat(ring.get(path).text()).doesNotContain(text);
    Path file = exported(type, bucket);

    for (String state : List.of("first", "first", "second")) {
      done("import", file, option, "--state", own.resolve(state));
      assertThat(ring.get(path).text()).contains(text);
    }
    done("export", bucket, "--type", type, "-o", file, "--verify");
  }

  @Test
  void keepsOrRejectsCounterThatWasIncrementedSince() throws Exception {
    String sales = "/types/counters/buckets/sales/datatypes/";
    done("empty", "sales", "--type", "counters", "--yes");
    for (String key : List.of("a", "new"))
      ring.change(json("POST", sales + key, "{'increment':1}"));
    Path file = exported("counters", "sales");
    Path state = own.resolve("state");

    done("import", file, "--add-missing", "--state", state);
    assertThat(List.of(count(sales + "a"), count(sales + "b"))).containsExactly(1, 10);
    assertThat(run("import", file, "--overwrite", "--state", state).exit()).isOne();
    assertThat(count(sales + "a")).isOne();

    done("del", "sales/a", "--type", "counters");
    done("import", file, "--overwrite", "--state", state);
    assertThat(List.of(count(sales + "a"), count(sales + "b"), count(sales + "new")))
        .containsExactly(10, 10, 1);
  }

  private static int count(String path) throws Exception {
    return ring.read(path).required("value").asInt();
  }

  @Test
  void leavesNoFileWhenSelectedBucketHasUncoveredPartition() throws Exception {
    Path file = own.resolve("file.jsonl");
    Object[] four =
        Stream.of("ann", "bob", "cat", "dan")
            .flatMap(node -> Stream.of("--from-backup", ring.backups().resolve(node)))
            .toArray();
    for (String selection : List.of("--json", "--type=single", "b --type=single")) {
      CommandRun run = export(selection.split(" "), four, "-o", file);
      assertThat(run.exit()).as("%s", run).isOne();
      assertThat(run.err()).contains("Nothing was exported", "single", "without a backup: eve");
      assertThat(own).isEmptyDirectory();
    }

    CommandRun covered = export("users", "--type=names", four, "-o", file);
    assertThat(covered.exit()).as("%s", covered).isZero();
    assertThat(covered.err()).containsPattern("Warning: .* without a backup store: eve");
    assertThat(file).content().contains("second");
  }

  @Test
  void leavesNoFileWhenBackupIsDamagedOrInputIsInvalid() throws Exception {
    Path copy = own.resolve("bob");
    Path bob = ring.backups().resolve("bob");
    try (Stream<Path> all = Files.walk(bob)) {
      for (Path each : all.toList()) Files.copy(each, copy.resolve(bob.relativize(each)));
    }
    Path manifest = BackupSelection.of(List.of(copy)).manifests().get(0);
    String sum = BackupManifest.read(manifest).files().get(0).sha256();
    try (Stream<Path> all = Files.walk(copy)) {
      Files.delete(all.filter(it -> it.toString().contains(sum)).findFirst().orElseThrow());
    }
    Path all = ring.backups();

    assertFails(1, manifest.toString(), "--from-backup", all, copy);
    assertFails(1, "no manifest of a backup", "--from-backup", live);
    assertFails(
        1, "no backup in the folder", "--from-backup", Files.createDirectory(own.resolve("empty")));
    assertFails(1, "no bucket type 'none'", "--type=none", "--from-backup", all);
    assertFails(2, "there is no", "--from-backup", own.resolve("missing"));
    assertFails(2, "name it before --from-backup", "--from-backup", all, "people");
    assertFails(2, "--verify does not apply", "--verify", "--from-backup", all);
    assertFails(2, "--work does not apply", "--work", own);
  }

  @Test
  void readsNamedBackupWithReapedDeleteOnlyWithForce() throws Exception {
    String note = "/buckets/notes/keys/gone";
    LocalRing two =
        LocalRing.create(
            own, 2, 8, 1, "gramme.tombstones { grace = 1s, reap-delay = 1s, scan-every = 1s }");
    Path old;
    try {
      two.change(put(note + "?w=2", "old"));
      two.change(put("/buckets/notes/keys/kept?w=2", "old"));
      two.backUp(Instant.now());
      old = BackupSelection.of(List.of(two.backups().resolve("bob"))).manifests().get(0);
      two.change(ObjectRequest.of("DELETE", note));
      LocalRing.until(() -> two.read("/internal/self").path("reap_mark_agreed").asLong() > 0);
      two.backUp(Instant.now());
    } finally {
      two.stop();
    }
    Path ann = two.backups().resolve("ann");
    assertFails(1, "add --force", "--from-backup", ann, old);

    Path file = own.resolve("forced.jsonl");
    CommandRun run = export("--force", "--from-backup", ann, old, "-o", file);
    assertThat(run.exit()).as("%s", run).isZero();
    assertThat(run.err()).contains("keys that were deleted since");
    assertThat(file).content().contains("kept");
  }

  private void assertFails(int exit, String reason, Object... words) throws Exception {
    Path output = Files.createDirectories(own.resolve("output"));
    CommandRun run = export(words, "-o", output.resolve("file.jsonl"));
    assertThat(run.exit()).as("%s", run).isEqualTo(exit);
    assertThat(run.err()).contains(reason);
    assertThat(output).isEmptyDirectory();
  }

  @Test
  void restoreRejectsRingOfTheBackupsAlsoAtAnotherMember() throws Exception {
    String note = "/buckets/notes/keys/monday";
    ring.change(ObjectRequest.of("DELETE", note));
    for (Path backups : List.of(ring.backups(), ring.backups().resolve("bob"))) {
      RestoreRun run = RestoreRun.of(backups, ring.address());
      assertThat(run.exit()).as("%s", run).isOne();
      assertThat(run.err()).contains("this is the ring of the backups", "--from-backup");
    }
    assertThat(ring.get(note).status()).isEqualTo(404);
  }

  /** One value of each partition would exceed the heap. */
  @Test
  void exportsLargeValuesOfManyPartitionsInSmallHeap() throws Exception {
    LocalRing large = LocalRing.create(own, 1, 128);
    try {
      for (int i = 0; i < 100; i++)
        large.change(put("/buckets/b/keys/" + i, "x".repeat(1_000_000)));
      large.backUp(Instant.now());
    } finally {
      large.stop();
    }
    Path output = own.resolve("output");
    Process export =
        new ProcessBuilder(
                words(
                    Path.of(System.getProperty("java.home"), "bin", "java"),
                    "-Xmx48m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    System.getProperty("java.class.path"),
                    Gramme.class.getName(),
                    "export",
                    "--from-backup",
                    large.backups(),
                    "-o",
                    own.resolve("large.jsonl")))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      export.waitFor();
      assertThat(output).content().contains("Exported 100 keys");
    } finally {
      export.destroy();
    }
  }

  private Path exported(String type, String bucket) {
    Path file = own.resolve("bucket.jsonl");
    CommandRun run = export(bucket, "--type", type, "--from-backup", ring.backups(), "-o", file);
    assertThat(run.exit()).as("%s", run).isZero();
    return file;
  }

  /** Runs with the address of a member that is down, because the command needs no node. */
  private static CommandRun export(Object... words) {
    return CommandRun.at(ring.address(EVE), "", words("export", words));
  }

  private static CommandRun run(Object... words) {
    return CommandRun.at(ring.address(), "", words(words));
  }

  private static void done(Object... words) {
    CommandRun run = run(words);
    assertThat(run.exit()).as("%s", run).isZero();
  }

  private static String[] words(Object... nested) {
    List<String> words = new ArrayList<>();
    for (Object each : nested)
      words.addAll(
          List.of(each instanceof Object[] more ? words(more) : new String[] {each.toString()}));
    return words.toArray(String[]::new);
  }
}
