package io.gramme.platform.wire;

import com.typesafe.config.Config;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.serialization.SerializerWithStringManifest;
import org.apache.pekko.serialization.jackson.JacksonCborSerializer;

/**
 * Writes control messages and journalled events as CBOR, each under a manifest that never changes.
 *
 * <p>Pekko's serializer uses the class name as the manifest. After a rename, other versions could
 * not read new messages, and this version could not read old journals. {@code
 * gramme.wire.manifests} maps each manifest to its current class. Thread-safe.
 */
public final class ControlMessageSerializer extends SerializerWithStringManifest {

  private final JacksonCborSerializer cbor;
  private final Map<String, String> classes = new HashMap<>();
  private final Map<String, String> manifests = new HashMap<>();

  /** Called by Pekko. */
  public ControlMessageSerializer(ExtendedActorSystem system) {
    cbor = new JacksonCborSerializer(system, "jackson-cbor");
    Config config = system.settings().config().getConfig("gramme.wire.manifests");
    config
        .root()
        .forEach((manifest, type) -> {
          String name = (String) type.unwrapped();
          classes.put(manifest, name);
          manifests.put(name, manifest);
        });
  }

  /** The identifier of Pekko's serializer, which version 0.6.0 writes and reads. */
  @Override
  public int identifier() {
    return cbor.identifier();
  }

  /**
   * The manifest of a message.
   *
   * @throws IllegalArgumentException if {@code gramme.wire.manifests} lacks the class
   */
  @Override
  public String manifest(Object message) {
    String name = message.getClass().getName();
    String manifest = manifests.get(name);
    if (manifest == null)
      throw new IllegalArgumentException("gramme.wire.manifests has no manifest for " + name);
    return manifest;
  }

  @Override
  public byte[] toBinary(Object message) {
    return cbor.toBinary(message);
  }

  /**
   * A manifest that is not in the settings belongs to an event that a {@code JacksonMigration}
   * reads.
   */
  @Override
  public Object fromBinary(byte[] bytes, String manifest) {
    return cbor.fromBinary(bytes, classes.getOrDefault(manifest, manifest));
  }
}
