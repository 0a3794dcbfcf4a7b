package io.gramme.documents;

/**
 * The encryption of a node's connections.
 *
 * @param level the level that the node applies
 * @param version a decimal number that grows with each change of the level
 * @param encryptedPeers the peers to which the node sends only TLS
 * @param peers the other members of its ring
 */
public record TlsStatus(
    String level, String version, Certificate certificate, int encryptedPeers, int peers) {

  /**
   * The certificate of a node.
   *
   * @param name {@code gramme:node:ID}
   * @param expires a time in the form of ISO 8601
   */
  public record Certificate(String name, String expires) {}
}
