package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gramme.causality.Dot;
import io.gramme.causality.DotSequence;
import io.gramme.causality.HybridTime;
import io.gramme.causality.LocalRecord;
import io.gramme.causality.Reconciliation;
import io.gramme.causality.ReplicationPolicy;
import io.gramme.causality.Siblings;
import io.gramme.causality.Version;
import io.gramme.causality.VersionVector;
import io.gramme.model.Blob;
import io.gramme.model.Durability;
import io.gramme.model.Key;
import io.gramme.model.NodeId;
import io.gramme.model.Value;
import io.gramme.service.RecordBatch;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.WriteFailure;
import io.gramme.storage.WriteListener;
import io.gramme.storage.backup.BackupManifest;
import io.gramme.storage.backup.BackupRepository;
import io.gramme.storage.backup.NodeBackup;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.StorageSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;

/** Sends a backup to an HTTP server that records the batches. */
class BackupUploadTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int PARTITIONS = 8;
  private static final int RECORDS = 400;
  private static final NodeId ANN = new NodeId("ann");

  @TempDir private Path scratch;

  private final SecureRandom random = new SecureRandom();
  private final List<RecordBatch> batches = new CopyOnWriteArrayList<>();
  private final StringWriter err = new StringWriter();
  private HttpServer ring;
  private volatile int rejectedAfter = Integer.MAX_VALUE;

  @BeforeEach
  void start() throws IOException {
    ring = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    ring.createContext("/internal/records", this::receive);
    ring.start();
  }

  @AfterEach
  void stop() {
    ring.stop(0);
  }

  @ParameterizedTest
  @EnumSource(names = {"ROCKSDB", "LEVELDB_JNI"})
  void sendsAllRecordsWithTheirDots(EngineChoice engine) throws IOException {
    Path folder = backUp(engine);
    assertThat(run(folder)).as("%s", err).isZero();
    assertThat(keys()).hasSize(RECORDS);
    assertThat(sentCount()).isEqualTo(RECORDS);
    for (RecordBatch batch : batches)
      for (RecordBatch.Item item : batch.items())
        assertThat(item.siblings()).isEqualTo(record(number(item.key())).siblings());
    try (Stream<Path> left = Files.list(folder)) {
      assertThat(left.map(each -> each.getFileName().toString()))
          .noneMatch(name -> name.contains("unpacked") || name.contains("sent"));
    }
  }

  @Test
  void continuesAfterLastCompletePartitionWhenInterrupted() {
    Path folder = backUp(EngineChoice.AUTO);
    rejectedAfter = 5;
    assertThat(run(folder)).isEqualTo(1);
    assertThat(err.toString()).contains("no room");
    assertThat(keys().size()).isBetween(1, RECORDS - 1);
    rejectedAfter = Integer.MAX_VALUE;
    assertThat(run(folder)).isZero();
    assertThat(keys()).hasSize(RECORDS);
    assertThat(sentCount() - RECORDS).isLessThan(RECORDS / PARTITIONS + 1);
  }

  @Test
  void returnsThreeWhenRingDoesNotAnswer() {
    Path folder = backUp(EngineChoice.AUTO);
    ring.stop(0);
    assertThat(run(folder)).isEqualTo(3);
    assertThat(err.toString()).contains("does not answer", "continues");
  }

  private int run(Path folder) {
    CommandLine line = new Gramme(HttpNodeClient.withTimeout(TIMEOUT), "h1:1").commandLine();
    line.setOut(new PrintWriter(new StringWriter(), true)).setErr(new PrintWriter(err, true));
    String address = "127.0.0.1:" + ring.getAddress().getPort();
    return line.execute("restore", "--from", folder.toString(), "--into", address);
  }

  private void receive(HttpExchange exchange) throws IOException {
    byte[] body = exchange.getRequestBody().readAllBytes();
    if (batches.size() >= rejectedAfter) {
      byte[] reason = "{\"refused\":[\"no room\"]}".getBytes();
      exchange.sendResponseHeaders(409, reason.length);
      exchange.getResponseBody().write(reason);
    } else {
      batches.add(RecordBatch.fromBytes(Blob.wrap(body)));
      exchange.sendResponseHeaders(200, -1);
    }
    exchange.close();
  }

  private Set<Key> keys() {
    Set<Key> keys = new HashSet<>();
    batches.forEach(batch -> batch.items().forEach(item -> keys.add(item.key())));
    return keys;
  }

  private int sentCount() {
    return batches.stream().mapToInt(batch -> batch.items().size()).sum();
  }

  private Path backUp(EngineChoice engine) {
    Path root = scratch.resolve("data");
    Path folder = scratch.resolve("backups");
    try (DataDirectory data = open(root, engine);
        DataDirectory hints = open(root.resolve("hints"), engine)) {
      for (int i = 0; i < RECORDS; i++)
        data.store(i % PARTITIONS)
            .put(key(i), LocalRecord.NONE, record(i), Durability.OS, new Ignored());
      new NodeBackup(root, data, hints, new BackupRepository(folder))
          .run(
              new NodeBackup.Options(
                  new BackupManifest.RingInfo(1, PARTITIONS, 0), 1, () -> Long.MAX_VALUE),
              System.currentTimeMillis(),
              bytes -> {},
              () -> false);
    }
    return folder;
  }

  private DataDirectory open(Path root, EngineChoice engine) {
    return DataDirectory.open(
        root, ANN, StorageSettings.DEFAULTS.withEngine(engine), random::nextLong);
  }

  private static Key key(int number) {
    return Key.of("shop", "cart-" + number);
  }

  private static int number(Key key) {
    return Integer.parseInt(key.name().text().substring("cart-".length()));
  }

  private static LocalRecord record(int number) {
    return new LocalRecord(
        Siblings.of(
            new Version(
                new Dot(5, number + 1L),
                HybridTime.ofMillis(number),
                VersionVector.EMPTY,
                Value.text("item " + number))),
        new DotSequence(7, 5, number + 1L),
        new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS));
  }

  /** Ignores the results, because the backup waits for all writes. */
  private static final class Ignored implements WriteListener {
    @Override
    public void stored() {}

    @Override
    public void failed(WriteFailure reason) {
      throw new IllegalStateException(reason.name());
    }
  }
}
