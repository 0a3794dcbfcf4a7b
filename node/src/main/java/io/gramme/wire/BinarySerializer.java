package io.gramme.wire;

import io.gramme.codec.ByteReader;
import io.gramme.codec.ByteWriter;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.ByteBufferSerializer;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/**
 * Writes the messages of one protocol directly into the transport's buffer.
 *
 * <p>Each protocol has a subclass, which defines the letter and the format of each message. The
 * transport owns the buffer's byte order, so the serializer does not change it. Thread-safe.
 *
 * @param <M> the protocol's messages
 */
public abstract class BinarySerializer<M extends WireMessage> extends SerializerWithStringManifest
    implements ByteBufferSerializer {

  /**
   * More than the peers of a large cluster. Beyond this number, each reference is resolved anew.
   */
  private static final int MAX_CACHED_REFS = 10_000;

  private final int identifier;
  private final Class<M> protocol;
  private final ExtendedActorSystem system;
  private final ConcurrentMap<String, ActorRef<Object>> resolved = new ConcurrentHashMap<>();

  private volatile Optional<Written> lastWritten = Optional.empty();

  private record Written(ActorRef<?> ref, String text) {}

  protected BinarySerializer(ExtendedActorSystem system, int identifier, Class<M> protocol) {
    this.system = system;
    this.identifier = identifier;
    this.protocol = protocol;
  }

  /** The letter that identifies a type of message. Its meaning never changes. */
  protected abstract String letterOf(M message);

  protected abstract void write(M message, ByteWriter out);

  /**
   * Reads a message.
   *
   * @throws IllegalArgumentException if a later version sent the letter
   */
  protected abstract M read(String letter, ByteReader in);

  @Override
  public final int identifier() {
    return identifier;
  }

  @Override
  public final String manifest(Object message) {
    return letterOf(protocol.cast(message));
  }

  @Override
  public final void toBinary(Object message, ByteBuffer buffer) {
    write(protocol.cast(message), ByteWriter.into(buffer));
  }

  @Override
  public final byte[] toBinary(Object message) {
    ByteWriter out = ByteWriter.growing(512);
    write(protocol.cast(message), out);
    return out.toByteArray();
  }

  @Override
  public final Object fromBinary(ByteBuffer buffer, String letter) {
    return read(letter, ByteReader.of(buffer));
  }

  @Override
  public final Object fromBinary(byte[] bytes, String letter) {
    return read(letter, ByteReader.of(bytes));
  }

  /** Writes a reference. Most messages contain the same one, so its text is cached. */
  protected final void writeRef(ActorRef<?> ref, ByteWriter out) {
    Optional<Written> last = lastWritten;
    if (last.isPresent() && last.get().ref() == ref) {
      out.writeText(last.get().text());
      return;
    }
    Written next = new Written(ref, resolver().toSerializationFormat(ref));
    lastWritten = Optional.of(next);
    out.writeText(next.text());
  }

  /** Resolves a reference. The few references to which peers send replies are cached. */
  protected final <T> ActorRef<T> readRef(ByteReader in) {
    return readRef(in, resolved, UnaryOperator.<ActorRef<Object>>identity()).unsafeUpcast();
  }

  /**
   * Resolves a reference, and wraps it.
   *
   * @param cache the results of earlier calls
   */
  protected final <T> ActorRef<T> readRef(
      ByteReader in, ConcurrentMap<String, ActorRef<T>> cache, UnaryOperator<ActorRef<T>> wrap) {
    String text = in.readText();
    ActorRef<T> known = cache.get(text);
    if (known == null) {
      known = wrap.apply(resolver().resolveActorRef(text));
      if (cache.size() < MAX_CACHED_REFS) cache.put(text, known);
    }
    return known;
  }

  private ActorRefResolver resolver() {
    return ActorRefResolver.get(Adapter.toTyped(system));
  }

  protected static IllegalArgumentException unknown(String letter) {
    return new IllegalArgumentException(
        "message '" + letter + "' is unknown to this version; check whether the peer was upgraded");
  }
}
