package io.gramme.cluster.tls;

import io.gramme.documents.TlsStatus;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * The encryption of a node's connections, as other nodes and operators read it.
 *
 * @param level that the node applies
 * @param certificate its name, {@code gramme:node:ID}
 * @param expiry of the certificate
 * @param encryptedPeers the peers to which the node sends only TLS
 * @param peers the other members of its ring
 * @param keys empty with an own CA
 * @param isClosed whether its settings forbid lower levels
 */
public record TlsReport(
    RingLevel level,
    String certificate,
    Instant expiry,
    int encryptedPeers,
    int peers,
    Optional<TlsStatus.Keys> keys,
    boolean isClosed) {

  /** The report that another node has sent; empty if its level or expiry is invalid. */
  public static Optional<TlsReport> of(TlsStatus sent) {
    try {
      Instant expiry = Instant.parse(sent.certificate().expires());
      String name = sent.certificate().name();
      return RingLevel.parse(sent.level() + " " + sent.version())
          .map(level ->
              new TlsReport(
                  level,
                  name,
                  expiry,
                  sent.encryptedPeers(),
                  sent.peers(),
                  sent.ringKeys(),
                  sent.closed().orElse(false)));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  /** The same values as a document. */
  public TlsStatus document() {
    return new TlsStatus(
        level.level().text(),
        Long.toString(level.version()),
        new TlsStatus.Certificate(certificate, expiry.toString()),
        encryptedPeers,
        peers,
        keys,
        Optional.of(isClosed));
  }
}
