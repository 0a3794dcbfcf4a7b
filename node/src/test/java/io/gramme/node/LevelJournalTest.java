package io.gramme.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.gramme.platform.wire.ShippedConfig;
import io.gramme.storage.engine.StorageClosedException;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.iq80.leveldb.DBIterator;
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
    system =
        ActorSystem.create(
            "journal",
            ConfigFactory.parseString(
                    "pekko { actor.provider = local, persistence.journal.auto-start-journals = [%s] }"
                            .formatted(JOURNAL)
                        + "\n%s { native = off, dir = \"%s\" }".formatted(JOURNAL, folder))
                .withFallback(ShippedConfig.load()));
    Persistence.get(system);
    ActorRef ref =
        system.actorSelection("/system/" + JOURNAL).resolveOne(LONG).toCompletableFuture().get();
    LevelJournal journal =
        (LevelJournal) ((ActorCell) ((ActorRefWithCell) ref).underlying()).actor();
    TestKit kit = new TestKit(system);
    kit.watch(ref);
    journal.withIterator(
        entries -> {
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
}
