package io.gramme.http.admin;

import io.gramme.api.access.AuditLog;
import io.gramme.api.access.PlainRequests;
import io.gramme.cluster.tls.CertificateKind;
import io.gramme.documents.AccessCounts;
import io.gramme.http.exchange.Client;
import java.util.Optional;

/**
 * The requests of the last hour that operators see before they change a level. Nodes exchange the
 * counts.
 *
 * @param audit counts the requests without a permission
 * @param plain counts the requests that were not encrypted
 */
public record SecurityCounts(AuditLog audit, PlainRequests plain) {

  /** All counts of this node. */
  public AccessCounts all() {
    PlainRequests.Report report = plain.report(System.nanoTime());
    return counts(Optional.of(new AccessCounts.Unencrypted(report.count(), report.addresses())));
  }

  /** The counts for a sender of {@code GET /internal/self}. Only nodes learn the addresses. */
  public AccessCounts shownTo(Client client) {
    boolean isNode = client.peer().certificate().flatMap(CertificateKind.NODE::nameIn).isPresent();
    return isNode ? all() : counts(Optional.empty());
  }

  private AccessCounts counts(Optional<AccessCounts.Unencrypted> unencrypted) {
    return new AccessCounts(
        Optional.of(audit.refusalsInLastHour()).filter(count -> count > 0),
        audit.countedSince().map(String::valueOf),
        unencrypted);
  }
}
