package io.gramme.service.ring;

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

  private String warning(String subject) {
    return subject
        + " is above the ring's N of "
        + ringReplicas
        + " (gramme.ring.replicas): a node that has not yet received a change of the ring can"
        + " return an outdated value, also with R + W > N";
  }
}
