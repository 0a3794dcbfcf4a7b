package io.gramme.cli;

import static io.gramme.cli.LocalRing.put;
import static io.gramme.cli.LocalRing.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.session.ObjectRequest;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The events that end a mirror, and the ways to continue. Each case has two new rings. */
@Tag("copies")
class MirrorStopsTest {

  private static final String BUCKET = "/types/shop/buckets/b";
  private static final String PROPERTIES = "'gramme_changes':true,'allow_mult':false";

  @TempDir Path folder;

  private LocalRing source;
  private LocalRing target;
  private MirrorPair pair;

  @BeforeEach
  void start() throws Exception {
    source = LocalRing.create(folder.resolve("source"), 1, 4);
    target = LocalRing.create(folder.resolve("target"), 1, 4);
    pair = MirrorPair.ofType(source, target, folder.resolve("state"), "shop");
    source.createType("shop", PROPERTIES);
    for (String key : List.of("a", "b", "c")) write(source, key, "1");
  }

  @AfterEach
  void stop() throws Exception {
    source.stop();
    target.stop();
  }

  private static void write(LocalRing ring, String key, String value) throws Exception {
    ring.change(put(BUCKET + "/keys/" + key, value));
  }

  private static void assertRejected(CommandRun run, String reason) {
    assertThat(run.err()).contains(reason);
    assertThat(run.exit()).isOne();
  }

  /** Runs some work before the first request that matches. */
  private static MirrorPair.Network before(Predicate<ObjectRequest> match, Callable<?> work) {
    AtomicBoolean isDone = new AtomicBoolean();
    return (node, request, client) -> {
      if (match.test(request) && !isDone.getAndSet(true)) work.call();
      return client.exchange(node, request);
    };
  }

  @Test
  void stopsAtMissingChangesUntilAnOperatorResynchronizes() throws Exception {
    pair.once();
    List<String> copied = pair.keysOf(target);
    source.configure(BUCKET, "'gramme_changes':false");
    source.change(ObjectRequest.of("DELETE", BUCKET + "/keys/a"));
    write(source, "b", "2");
    write(source, "d", "2");
    assertRejected(pair.run("--once"), "--resync");
    source.configure(BUCKET, "'gramme_changes':true");

    assertRejected(pair.run("--once"), "--resync");
    CommandRun comparison = pair.run("--verify");

    assertThat(comparison.exit()).isOne();
    assertThat(comparison.out()).contains("1 only in the source; 1 only in this ring; 1 different");
    assertThat(pair.keysOf(target)).isEqualTo(copied);
    assertThat(pair.run("--once", "--resync").out())
        .startsWith("4 keys: 2 copied; 1 deleted, because the source no longer has them; 1 equal");
    pair.assertEqualExports();

    MirrorPair successor = pair.with(folder.resolve("new"));
    write(source, "c", "3");
    assertRejected(successor.run("--once"), "another mirror");
    assertThat(successor.run("--once", "--resync").exit()).isZero();
    assertRejected(pair.run("--once"), "has taken the place");
    successor.once();
    pair.assertEqualExports();
  }

  /** A list of the target omits a key whose delete has failed at most replicas. */
  @Test
  void confirmsEqualAndDeletedKeysInAResynchronization() {
    pair.once();
    List<String> paths = new CopyOnWriteArrayList<>();
    MirrorPair.Network recording =
        (node, request, client) -> {
          if (request.path().startsWith(BUCKET + "/")) paths.add(request.path());
          return client.exchange(node, request);
        };

    assertThat(pair.with(folder.resolve("new")).run(recording, "--once", "--resync").exit())
        .isZero();

    assertThat(paths)
        .anyMatch(it -> it.matches(".*/records\\?.*confirm=true.*"))
        .anyMatch(it -> it.contains("/ranges?confirm=true"));
  }

  @Test
  void keepsTheTargetIfTheSourceIsWipedDuringARound() throws Exception {
    pair.once();
    write(source, "a", "2");
    List<String> copied = pair.keysOf(target);
    Callable<?> wipe =
        () -> {
          source = source.createAgain();
          source.createType("shop", "'gramme_changes':true");
          return true;
        };

    CommandRun run =
        pair.run(before(it -> it.path().startsWith(BUCKET + "/records"), wipe), "--once");

    assertRejected(run, "--resync");
    assertRejected(pair.run("--once"), "--resync");
    assertRejected(pair.run("--once", "--resync"), "may have been wiped");
    assertRejected(
        pair.with(folder.resolve("new")).run("--once", "--resync"), "may have been wiped");
    assertThat(pair.run("--verify").out()).contains("3 only in this ring");
    assertThat(pair.keysOf(target)).isEqualTo(copied);
    assertThat(target.read(BUCKET + "/props").at("/props/allow_mult").asBoolean()).isFalse();
  }

  @Test
  void stopsAtTargetThatWasRestoredOrWiped() throws Exception {
    pair.once();
    target.backUp(Instant.now());
    Path backups = target.backups();
    write(source, "a", "2");
    pair.once();
    target = target.createAgain();

    assertRejected(pair.run("--once"), "lacks the key of this mirror");
    assertThat(RestoreRun.of(backups, target.address()).exit()).isZero();
    assertRejected(pair.run("--once"), "lacks the last rounds");

    assertThat(pair.run("--once", "--resync").exit()).isZero();
    pair.assertEqualExports();
  }

  /** No cursor shows the change of the source, and the target has the last round. */
  @Test
  void stopsAtAnotherRingUntilAnOperatorResynchronizes() throws Exception {
    pair.once();
    target.backUp(Instant.now());
    Path backups = target.backups();
    target = target.createAgain();
    assertThat(RestoreRun.of(backups, target.address()).exit()).isZero();
    assertRejected(pair.run("--once"), "The target is another ring");
    assertThat(pair.run("--once", "--resync").exit()).isZero();

    source = source.createAgain();
    source.createType("other", PROPERTIES);
    source.change(put("/types/other/buckets/b/keys/a", "1"));
    MirrorPair other = MirrorPair.ofType(source, target, pair.state(), "other");
    assertRejected(other.run("--once"), "The source is another ring");
    assertThat(target.get("/types/other/buckets/b/keys/a").isDone()).isFalse();
    assertThat(other.run("--once", "--resync").exit()).isZero();
    other.assertEqualExports();
  }

  @Test
  void rejectsSecondMirrorAndSecondDirection() throws Exception {
    MirrorPair rival = pair.with(folder.resolve("rival"));
    Callable<?> overtake =
        () -> {
          assertRejected(rival.run("--once"), "Another mirror uses");
          pair.once();
          return true;
        };

    CommandRun late = rival.run(before(it -> it.method().equals("PUT"), overtake), "--once");

    assertRejected(late, "another mirror");
    assertThat(pair.atTarget("ls gramme-mirror").out().lines()).hasSize(1);
    pair.once();
    MirrorPair back = MirrorPair.ofType(target, source, folder.resolve("back"), "siblings");
    assertRejected(back.run("--once"), "one direction");
    assertThat(source.read("/buckets?buckets=true").path("buckets")).isEmpty();
  }

  @Test
  void switchesAndComesBack() throws Exception {
    CompletableFuture<CommandRun> running = CompletableFuture.supplyAsync(pair::run);
    until(() -> pair.atTarget("mirror status").exit() == 0);
    write(source, "a", "2");
    until(() -> target.get(BUCKET + "/keys/a").text().equals("2"));

    assertThat(pair.atTarget("mirror end").exit()).isZero();

    assertRejected(running.get(1, TimeUnit.MINUTES), "has ended");
    assertRejected(pair.atTarget("mirror status"), "has ended");
    assertRejected(pair.run("--once", "--resync"), "has ended");
    assertRejected(pair.with(folder.resolve("new")).run("--once", "--resync"), "has ended");
    assertThat(pair.atTarget("mirror end").exit()).isZero();

    write(target, "b", "3");
    source = source.createAgain();
    MirrorPair back = new MirrorPair(target, source, folder.resolve("back"), List.of());
    back.once();
    assertThat(back.keysOf(source)).hasSize(3).isEqualTo(back.keysOf(target));
    assertThat(back.atTarget("ls gramme-mirror").out().lines()).hasSize(1);
  }
}
