package io.gramme.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.gramme.platform.wire.ShippedConfig;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.StorageClosedException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.Options;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LevelJournalTest {

  private static final String JOURNAL = "pekko.persistence.journal.leveldb";
  private static final Duration LONG = Duration.ofSeconds(20);

  @TempDir Path folder;
  private ActorSystem system;

  @AfterEach
  void end() {
    TestKit.shutdownActorSystem(system);
  }

  /** The native database would crash this process. */
  @Test
  void closesDatabaseAfterReadsOfOtherThreads() throws Exception {
    ActorRef ref = start();
    LevelJournal journal = journalOf(ref);
    TestKit kit = new TestKit(system);
    kit.watch(ref);
    journal.withIterator(entries -> {
      system.stop(ref);
      kit.expectNoMessage(Duration.ofMillis(500));
      return entries.hasNext();
    });
    kit.expectTerminated(LONG, ref);
    assertThatThrownBy(() -> journal.withIterator(DBIterator::hasNext))
        .isInstanceOf(StorageClosedException.class);
    assertThatThrownBy(() -> journal.readHighestSequenceNr(10))
        .isInstanceOf(StorageClosedException.class);
  }

  /** On arm64, 0.6.0 opens the journal with the Java port. The second start writes a table. */
  @Test
  void writesTablesThatJavaPortReads() throws Exception {
    byte[] key = ByteBuffer.allocate(20).putInt(10).putLong(1).array();
    byte[] compressible = new byte[1_000];
    journalOf(start()).leveldb().put(key, compressible);
    end();
    start();
    end();

    assertThat(folder).isDirectoryContaining("glob:**.sst");
    try (DB port = EngineKind.LEVELDB_JAVA.factory().open(folder.toFile(), new Options())) {
      assertThat(port.get(key)).isEqualTo(compressible);
    }
  }

  private ActorRef start() throws Exception {
    system =
        ActorSystem.create(
            "journal",
            ConfigFactory.parseString(
                    "pekko { actor.provider = local, persistence.journal.auto-start-journals = [%s] }"
                            .formatted(JOURNAL)
                        + "\n%s.dir = \"%s\"".formatted(JOURNAL, folder))
                .withFallback(ShippedConfig.load()));
    Persistence.get(system);
    return system.actorSelection("/system/" + JOURNAL).resolveOne(LONG).toCompletableFuture().get();
  }

  private static LevelJournal journalOf(ActorRef ref) {
    return (LevelJournal) ((ActorCell) ((ActorRefWithCell) ref).underlying()).actor();
  }
}
