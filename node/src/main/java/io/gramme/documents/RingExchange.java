package io.gramme.documents;

import com.google.common.primitives.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * The requests and responses of {@code /internal/ring}: a ring for a node without one, or a node
 * that joins.
 *
 * @param charter a ring snapshot in Base64
 * @param founders the end of that snapshot, in a field of its own, as 0.6.0 sends and reads it
 * @param newcomer the node that joins
 * @param replaces the member that it replaces
 */
public record RingExchange(
    Optional<String> charter,
    Optional<String> founders,
    Optional<NodeIdentity> newcomer,
    Optional<String> replaces) {

  public static RingExchange ofSnapshot(byte[] snapshot, String founders) {
    String charter = Base64.getEncoder().encodeToString(snapshot);
    return new RingExchange(
        Optional.of(charter),
        Optional.of(founders).filter(it -> !it.isEmpty()),
        Optional.empty(),
        Optional.empty());
  }

  public static RingExchange ofNewNode(NodeIdentity node, Optional<String> replaces) {
    return new RingExchange(Optional.empty(), Optional.empty(), Optional.of(node), replaces);
  }

  /**
   * The bytes of the ring snapshot.
   *
   * @throws IllegalArgumentException if the charter is not Base64
   */
  public Optional<byte[]> snapshot() {
    byte[] end = founders.orElse("").getBytes(StandardCharsets.US_ASCII);
    return charter.map(Base64.getDecoder()::decode).map(bytes -> Bytes.concat(bytes, end));
  }
}
