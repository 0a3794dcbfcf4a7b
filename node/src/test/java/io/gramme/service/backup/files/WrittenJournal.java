package io.gramme.service.backup.files;

import com.typesafe.config.ConfigFactory;
import io.gramme.platform.wire.ShippedConfig;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.testkit.javadsl.TestKit;

/** Writes events and snapshots with Pekko and the serializers of a node. */
public final class WrittenJournal implements AutoCloseable {

  private record Snapshot(Object state) {}

  private final ActorSystem system;

  /** Creates the journal of a data directory. */
  public WrittenJournal(Path data) {
    String settings =
        """
        pekko.actor.provider = local
        pekko.persistence.journal.plugin = "pekko.persistence.journal.leveldb"
        pekko.persistence.journal.leveldb { native = off, dir = "%s" }
        pekko.persistence.snapshot-store.plugin = "pekko.persistence.snapshot-store.local"
        pekko.persistence.snapshot-store.local.dir = "%s"
        """
            .formatted(data.resolve("journal"), data.resolve("snapshots"));
    system =
        ActorSystem.create(
            "journal", ConfigFactory.parseString(settings).withFallback(ShippedConfig.load()));
  }

  public void event(String actor, Object event) {
    TestKit kit = new TestKit(system);
    ActorRef writer = system.actorOf(Props.create(Writer.class, () -> new Writer(actor)));
    writer.tell(event, kit.getRef());
    kit.expectMsg(Duration.ofSeconds(30), actor);
    system.stop(writer);
  }

  public void snapshot(String actor, Object state) {
    event(actor, new Snapshot(state));
  }

  @Override
  public void close() {
    TestKit.shutdownActorSystem(system);
  }

  private static final class Writer extends AbstractPersistentActor {

    private final String name;
    private ActorRef caller;

    Writer(String name) {
      this.name = name;
    }

    @Override
    public String persistenceId() {
      return name;
    }

    @Override
    public Receive createReceiveRecover() {
      return receiveBuilder().matchAny(stored -> {}).build();
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .match(Snapshot.class, this::save)
          .match(SaveSnapshotSuccess.class, saved -> caller.tell(name, getSelf()))
          .matchAny(event -> persist(event, stored -> getSender().tell(name, getSelf())))
          .build();
    }

    private void save(Snapshot snapshot) {
      caller = getSender();
      saveSnapshot(snapshot.state());
    }
  }
}
