package io.gramme.http.admin;

import io.gramme.http.connection.PlainRequests;
import io.gramme.http.exchange.Client;
import io.gramme.tls.CertificateKind;
import java.util.Map;
import java.util.TreeMap;

/**
 * The requests of the last hour that operators see before they change a level. Nodes exchange the
 * counts.
 *
 * @param audit counts the requests without a permission
 * @param plain counts the requests that were not encrypted
 */
public record SecurityCounts(RefusalCounts audit, PlainRequests plain) {

  /** The counts of this node for operators, as a JSON tree. */
  public Map<String, Object> tree() {
    PlainRequests.Report report = plain.report(System.nanoTime());
    Map<String, Object> tree = new TreeMap<>(refusals());
    tree.put(
        "plain_requests", Map.of("last_hour", report.count(), "addresses", report.addresses()));
    return tree;
  }

  /** The counts for a sender of {@code GET /internal/self}. Only nodes learn the addresses. */
  public Map<String, Object> treeFor(Client client) {
    boolean isNode = client.peer().certificate().flatMap(CertificateKind.NODE::nameIn).isPresent();
    return isNode ? tree() : refusals();
  }

  private Map<String, Object> refusals() {
    Map<String, Object> tree = new TreeMap<>();
    long refusals = audit.refusalsInLastHour();
    if (refusals > 0) tree.put("refusals_last_hour", refusals);
    audit.countedSince().ifPresent(since -> tree.put("refusals_since", since.toString()));
    return tree;
  }
}
