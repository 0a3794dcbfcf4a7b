package io.gramme.platform.wire;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/** Writes and reads the refs in binary messages, as texts. Thread-safe. */
public final class RefSerializer {

  /** More than the peers of a large cluster. Beyond this number, each ref is resolved anew. */
  private static final int MAX_CACHED_REFS = 10_000;

  private final ExtendedActorSystem system;
  private final ConcurrentMap<String, ActorRef<Object>> resolved = new ConcurrentHashMap<>();

  private volatile Optional<Written> lastWritten = Optional.empty();

  private record Written(ActorRef<?> ref, String text) {}

  public RefSerializer(ExtendedActorSystem system) {
    this.system = system;
  }

  /** Writes a ref. Most messages contain the same one, so its text is cached. */
  public void write(ActorRef<?> ref, ByteWriter out) {
    Optional<Written> last = lastWritten;
    if (last.isPresent() && last.get().ref() == ref) {
      out.writeText(last.get().text());
      return;
    }
    Written next = new Written(ref, resolver().toSerializationFormat(ref));
    lastWritten = Optional.of(next);
    out.writeText(next.text());
  }

  /** Resolves a ref. The few refs to which peers send responses are cached. */
  public <M> ActorRef<M> read(ByteReader in) {
    String text = in.readText();
    ActorRef<Object> known = resolved.get(text);
    if (known == null) {
      known = resolver().resolveActorRef(text);
      if (resolved.size() < MAX_CACHED_REFS) resolved.put(text, known);
    }
    return known.narrow();
  }

  /** Pekko creates serializers before the actor system has extensions. */
  private ActorRefResolver resolver() {
    return ActorRefResolver.get(Adapter.toTyped(system));
  }
}
