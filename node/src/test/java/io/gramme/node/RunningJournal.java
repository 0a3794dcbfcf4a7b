package io.gramme.node;

import com.typesafe.config.ConfigFactory;
import io.gramme.platform.wire.ShippedConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.apache.pekko.testkit.javadsl.TestKit;

/** The journal of a node on the native LevelDB, in an actor system of its own. */
public final class RunningJournal implements AutoCloseable {

  public static final String STORED = "stored";

  private static final Duration LONG = Duration.ofSeconds(30);

  private final ActorSystem system;

  /** Starts the journal of a data directory. The native library must be loaded. */
  public RunningJournal(Path data) {
    String settings =
        """
        pekko.actor.provider = local
        pekko.persistence.journal.plugin = "pekko.persistence.journal.leveldb"
        pekko.persistence.journal.leveldb { native = on, dir = "%s" }
        pekko.persistence.snapshot-store.local.dir = "%s"
        """
            .formatted(data.resolve("journal"), data.resolve("snapshots"));
    system =
        ActorSystem.create(
            "journal", ConfigFactory.parseString(settings).withFallback(ShippedConfig.load()));
  }

  /** Stores an event, and returns {@link #STORED} or the message of the failure. */
  public String store(byte[] event) {
    return (String) ask(event);
  }

  /** The stored events, as a new actor recovers them. */
  public byte[][] events() {
    return (byte[][]) ask("events");
  }

  private Object ask(Object message) {
    TestKit kit = new TestKit(system);
    ActorRef actor = system.actorOf(Props.create(Events.class, Events::new));
    actor.tell(message, kit.getRef());
    Object answer = kit.receiveOne(LONG);
    system.stop(actor);
    return answer;
  }

  @Override
  public void close() {
    TestKit.shutdownActorSystem(system);
  }

  private static final class Events extends AbstractPersistentActor {

    private final List<byte[]> events = new ArrayList<>();
    private ActorRef caller;

    @Override
    public String persistenceId() {
      return "events";
    }

    @Override
    public Receive createReceiveRecover() {
      return receiveBuilder()
          .match(byte[].class, events::add)
          .match(RecoveryCompleted.class, completed -> {})
          .build();
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .match(byte[].class, this::store)
          .matchAny(query -> getSender().tell(events.toArray(byte[][]::new), getSelf()))
          .build();
    }

    private void store(byte[] event) {
      caller = getSender();
      persist(event, stored -> caller.tell(STORED, getSelf()));
    }

    @Override
    public void onPersistFailure(Throwable cause, Object event, long number) {
      caller.tell(cause.getMessage(), getSelf());
    }
  }
}
