package io.gramme.client;

import java.util.List;
import java.util.Map;

/**
 * The client's copy of the ring: the preference list of each partition. An outdated copy only costs
 * a hop, because every node accepts every request.
 *
 * @param epoch of the ring version; 0 before the first read
 * @param replicas N of the ring; buckets may differ
 * @param preference the HTTP addresses of all members for each partition, the owner first; empty
 *     before the first read, and if the client does not reach these addresses
 * @param recipients what a request to each address names
 * @param addresses the address of each member, by its id
 */
record RingView(
    long epoch,
    int replicas,
    List<List<Endpoint>> preference,
    Map<Endpoint, String> recipients,
    Map<String, Endpoint> addresses) {

  /** The value before the first read. */
  static final RingView UNKNOWN = new RingView(0, 1, List.of(), Map.of(), Map.of());

  RingView {
    preference = List.copyOf(preference);
  }

  /** This ring for a client that only uses its seeds. */
  RingView withoutRoutes() {
    return new RingView(epoch, replicas, List.of(), recipients, addresses);
  }

  /** Whether the ring is still unknown. */
  boolean isUnknown() {
    return preference.isEmpty();
  }

  /**
   * The addresses of all members, first the primaries of a key. If all members are primaries of all
   * keys, their order is not that of the key, because it would require a hash.
   */
  List<Endpoint> membersFor(KeyLocation location) {
    if (isUnknown()) return List.of();
    List<Endpoint> any = preference.get(0);
    return any.size() <= replicas ? any : preferenceListOf(location);
  }

  /** The addresses of all members in the order of a key. */
  List<Endpoint> preferenceListOf(KeyLocation location) {
    return isUnknown() ? List.of() : preference.get(location.partition(preference.size()));
  }
}
