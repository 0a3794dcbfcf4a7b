package io.gramme.core.model;

/**
 * Something that not every member supports. Nodes report their features to each other, and the ring
 * state stores them.
 *
 * <p>A node has peers only of the releases before and after its own. A new feature therefore needs
 * one constant here, and one check of the members that lack it. The next release deletes both, and
 * still announces the name, because this one checks it.
 */
public enum Feature {
  /**
   * Version 0.6.0 would start no transfer for a partition in which only further replicas change.
   */
  FURTHER_REPLICAS("further_replicas"),
  /** Version 0.6.0 would take a version with a lineage for damage. */
  FORMAT_6("format_6"),

  /** It depends on the settings of a node, which needs a certificate. It therefore stays. */
  TLS("tls");

  private final String text;

  Feature(String text) {
    this.text = text;
  }

  /** The name in messages and journals. It never changes. */
  public String text() {
    return text;
  }
}
