package io.gramme.cli;

import static io.gramme.cli.LocalRing.json;
import static io.gramme.cli.LocalRing.put;
import static io.gramme.cli.LocalRing.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A mirror between rings of five and of three members, which reap tombstones after seconds. Each
 * history has random writes, kills of the mirror, failed requests and stopped nodes. {@code
 * -Dmirror.seed} repeats one, as far as threads allow.
 */
@Tag("copies")
class MirrorFaultsTest {

  private static final String REAPING =
      "gramme.tombstones { grace = 1s, reap-delay = 1s, scan-every = 1s }";
  private static final String ACCOUNTS = "/types/accounts/buckets/b/keys/k";
  private static final String SINGLE = "/buckets/single";
  private static final String COUNTER = "/types/counter/buckets/reaped";
  private static final int KEYS = 8;

  private final long seed = Long.getLong("mirror.seed", System.nanoTime());
  private final Random random = new Random(seed);
  private final RandomContents contents = new RandomContents(random);

  @TempDir Path folder;

  private LocalRing source;
  private LocalRing target;
  private MirrorPair pair;

  @BeforeEach
  void start() throws Exception {
    System.out.println("Seed of the mirror's history: " + seed);
    source = LocalRing.create(folder.resolve("source"), 5, 8, 3, REAPING);
    target = LocalRing.create(folder.resolve("target"), 3, 8, 3, REAPING);
    pair = new MirrorPair(source, target, folder.resolve("state"), List.of());
    contents.configure(source);
    source.createType("accounts", "'gramme_consistent':true");
    source.configure(SINGLE, "'n_val':1");
    for (JsonNode type : source.read("/types").path("types"))
      source.configure("/types/" + type.asText(), "'gramme_changes':true");
    for (int key = 0; key < KEYS; key++) {
      ObjectRequest first = put(ACCOUNTS + key, "0");
      until(() -> source.send(first).isDone());
    }
  }

  @AfterEach
  void stop() throws Exception {
    source.stop();
    target.stop();
  }

  @Test
  void endsEqualAfterAShortHistory() throws Exception {
    run(1);
  }

  @Test
  @Tag("long")
  @Timeout(value = 60, unit = TimeUnit.MINUTES)
  void endsEqualAfterALongHistory() throws Exception {
    run(8);
  }

  private void run(int phases) throws Exception {
    write(100);
    for (int phase = 0; phase < phases; phase++) {
      runAndKill(4);
      assertEqualAfterOnce();
      recreateCounterBeyondReaping();
      int member = 1 + random.nextInt(4);
      source.stop(member);
      assertCopiesWithoutBeingComplete();
      runAndKill(2);
      source.start(member);
      member = 1 + random.nextInt(2);
      target.stop(member);
      runAndKill(3);
      target.start(member);
      runAndKill(2);
      assertEqualAfterOnce();
    }
  }

  private void write(int requests) throws Exception {
    contents.write(source, requests);
    for (int i = 0; i < requests / 4 + 1; i++) {
      String key = (random.nextBoolean() ? ACCOUNTS : SINGLE + "/keys/k") + random.nextInt(KEYS);
      source.send(
          random.nextInt(3) == 0
              ? ObjectRequest.of("DELETE", key)
              : put(key, "" + random.nextInt()));
    }
  }

  private void runAndKill(int times) throws Exception {
    for (int i = 0; i < times; i++) {
      write(25);
      try {
        CommandRun run = pair.run(new Faults(1 + random.nextInt(25)), "--once");
        assertThat(run.exit()).as("seed %d: %s", seed, run).isIn(0, 3);
      } catch (MirrorPair.Kill kill) {
        // The next start continues.
      }
    }
  }

  /** Among the writes of the mirror, it fails some, adds those of clients, and kills at one. */
  private final class Faults implements MirrorPair.Network {

    private int writesLeft;

    Faults(int writes) {
      writesLeft = writes;
    }

    @Override
    public ObjectResponse exchange(String node, ObjectRequest request, NodeClient client)
        throws Exception {
      synchronized (random) {
        if (writesLeft == 0) throw new MirrorPair.Kill();
        if (request.path().startsWith("/internal/records")) return disturbed(node, request, client);
      }
      return client.exchange(node, request);
    }

    private ObjectResponse disturbed(String node, ObjectRequest request, NodeClient client)
        throws Exception {
      writesLeft--;
      write(1);
      if (writesLeft > 0 && random.nextInt(6) > 0) return client.exchange(node, request);
      if (random.nextBoolean()) client.exchange(node, request);
      if (writesLeft == 0) throw new MirrorPair.Kill();
      return new ObjectResponse(503, Map.of(), "a planned failure".getBytes(UTF_8));
    }
  }

  /** The new counter has no common past with the copy of the old one. */
  private void recreateCounterBeyondReaping() throws Exception {
    ObjectRequest increment = json("POST", COUNTER + "/datatypes/k?w=all", "{'increment':7}");
    source.change(increment);
    pair.once();
    source.change(ObjectRequest.of("DELETE", COUNTER + "/keys/k?w=all"));
    RingRecords records = new RingRecords(new NodeSession(LocalRing.CLIENT, source.address()));
    Key key = new Key(new Bucket("counter", Blob.utf8("reaped")), Blob.utf8("k"));
    until(() -> records.read(key.bucket(), List.of(key)).records().get(0).isEmpty());
    source.change(increment);
  }

  private void assertCopiesWithoutBeingComplete() throws Exception {
    String completeAt = pair.status().path("complete_at").asText();
    String value = "" + random.nextInt();
    for (int key = 0; key < KEYS; key++) {
      ObjectRequest write = put(ACCOUNTS + key, value);
      until(() -> source.send(write).isDone());
    }

    CommandRun run = pair.run("--once");

    assertThat(run.exit()).as("seed %d: %s", seed, run).isEqualTo(3);
    assertThat(pair.status().path("complete_at").asText()).isEqualTo(completeAt);
    for (int key = 0; key < KEYS; key++)
      assertThat(target.get(ACCOUNTS + key).text()).as("seed %d", seed).isEqualTo(value);
  }

  /** Values that expire during an export would differ by their moments. */
  private void assertEqualAfterOnce() throws Exception {
    source.awaitSettled();
    target.awaitSettled();
    contents.read(source);
    pair.once();
    assertThat(pair.keysOf(target))
        .as("seed %d", seed)
        .containsExactlyElementsOf(pair.keysOf(source));
    assertThat(pair.run("--verify").out()).as("seed %d", seed).doesNotContain("would");
  }
}
