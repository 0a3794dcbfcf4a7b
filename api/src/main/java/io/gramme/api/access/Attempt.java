package io.gramme.api.access;

/**
 * A request, as far as the access check and the audit log need it.
 *
 * @param method the name of the request in the audit log
 */
public record Attempt(
    Peer peer, Credentials credentials, String method, Requirement needs, Kind kind) {

  /** What a request does. It matters while a node lacks the users and levels of its ring. */
  public enum Kind {
    /** It changes nothing. */
    READ,
    /** A peer reads to find the node, also before it has a certificate. */
    PROBE,
    /** It changes keys, properties or the ring. */
    CHANGE
  }
}
