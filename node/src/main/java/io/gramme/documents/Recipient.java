package io.gramme.documents;

import java.util.Optional;

/**
 * The node for which a request is meant. An address does not say that: behind a tunnel, or after
 * the end of a member, a node of another ring can have it.
 *
 * @param ring the identity of its ring; empty if it is unknown
 * @param directory the id of its data directory, in which a restored ring differs from its
 *     original; empty for any member
 */
public record Recipient(String ring, String directory) {

  public static final String HEADER = "X-Gramme-Recipient";

  public static final Recipient ANY = new Recipient("", "");

  /** Reads a {@link #text}. Without a slash, the text names a ring. */
  public static Recipient parse(String text) {
    int slash = text.indexOf('/');
    return slash < 0
        ? new Recipient(text, "")
        : new Recipient(text.substring(0, slash), text.substring(slash + 1));
  }

  /** The form in the header and in documents. */
  public String text() {
    return ring + "/" + directory;
  }

  /**
   * Whether a node may perform the request.
   *
   * @param ownRing empty while the node has not received the identity of its ring
   */
  public boolean includes(Optional<String> ownRing, String ownDirectory) {
    return (ring.isEmpty() || ownRing.orElse(ring).equals(ring))
        && (directory.isEmpty() || directory.equals(ownDirectory));
  }
}
