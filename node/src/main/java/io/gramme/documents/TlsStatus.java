package io.gramme.documents;

import java.util.List;
import java.util.Optional;

/**
 * The encryption of a node's connections.
 *
 * @param level the level that the node applies
 * @param version a decimal number that grows with each change of the level
 * @param encryptedPeers the peers to which the node sends only TLS
 * @param peers the other members of its ring
 * @param ringKeys absent with an own CA
 * @param closed whether its settings forbid lower levels; absent for 0.6.0
 */
public record TlsStatus(
    String level,
    String version,
    Certificate certificate,
    int encryptedPeers,
    int peers,
    Optional<Keys> ringKeys,
    Optional<Boolean> closed) {

  /**
   * What everybody may know of the ring keys of a node.
   *
   * @param names that of the key that signs comes first
   * @param isSupplied whether they come from {@code gramme.tls.ring-key-file}
   */
  public record Keys(long generation, List<String> names, boolean isSupplied) {}

  /**
   * The certificate of a node.
   *
   * @param name {@code gramme:node:ID}
   * @param expires a time in the form of ISO 8601
   */
  public record Certificate(String name, String expires) {}
}
