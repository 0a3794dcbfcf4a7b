package io.gramme.bench.export;

import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.ringstate.EncodedRingDelta;
import io.gramme.cluster.ringstate.RingDelta;
import io.gramme.config.Configuration;
import io.gramme.core.ring.RingVersion;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.AbstractPersistentActor;

/** Writes the journal of a member that knows one ring, with the serializers of a node. */
final class RingJournal extends AbstractPersistentActor {

  private static final String SETTINGS =
      """
      pekko { loglevel = OFF, actor.provider = local }
      pekko.persistence {
        journal { plugin = pekko.persistence.journal.leveldb, leveldb.native = off, auto-start-journals = [] }
        snapshot-store { plugin = pekko.persistence.no-snapshot-store, auto-start-snapshot-stores = [] }
      }
      """;

  /** Creates the journal below a folder, as in a data directory. */
  static void write(RingVersion ring, Path folder) {
    String journal = folder.resolve("journal").toString();
    ActorSystem system =
        ActorSystem.create(
            "journal",
            ConfigFactory.parseMap(Map.of("pekko.persistence.journal.leveldb.dir", journal))
                .withFallback(ConfigFactory.parseString(SETTINGS))
                .withFallback(Configuration.load()));
    try {
      ActorRef writer = system.actorOf(Props.create(RingJournal.class, RingJournal::new));
      Object event = EncodedRingDelta.of(RingDelta.about(ring.id()).with(ring));
      Patterns.ask(writer, event, Duration.ofMinutes(2)).toCompletableFuture().join();
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }

  @Override
  public String persistenceId() {
    return "ring";
  }

  @Override
  public Receive createReceiveRecover() {
    return receiveBuilder().matchAny(stored -> {}).build();
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .matchAny(event -> persist(event, stored -> getSender().tell(stored, getSelf())))
        .build();
  }
}
