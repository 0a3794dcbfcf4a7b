package io.gramme.service.ring;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.service.overview.findings.Names;
import java.util.List;
import java.util.Optional;

/**
 * The warnings about an {@code n_val} above the N of the ring. No fence protects the further
 * replicas, so a node with an outdated ring can count one that no longer receives writes.
 *
 * @param ringReplicas the N of the ring
 */
public record ExtraReplicas(int ringReplicas) {

  /** The warning for a client that sets this {@code n_val}; empty if it is not above N. */
  public Optional<String> ofProperty(int replicas) {
    return replicas > ringReplicas ? Optional.of(warning("n_val " + replicas)) : Optional.empty();
  }

  /** The warning for a change of the ring; empty if no type or bucket is above N. */
  Optional<String> ofRingChange(BucketCatalog catalog) {
    List<String> names =
        catalog.withMoreReplicasThan(ringReplicas).stream().map(Scope::label).sorted().toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(warning("the n_val of " + Names.first(names)));
  }

  private String warning(String subject) {
    return subject
        + " is above the ring's N of "
        + ringReplicas
        + " (gramme.ring.replicas): a node that has not yet received a change of the ring can"
        + " return an outdated value, also with R + W > N";
  }
}
