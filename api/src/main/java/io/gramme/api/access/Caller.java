package io.gramme.api.access;

import io.gramme.cluster.access.User;
import java.util.Locale;

/** The sender of a request, as its credentials show. */
public sealed interface Caller {

  /** The proof of an identity. */
  enum Proof {
    SECRET,
    CERTIFICATE,
    OPERATOR
  }

  /** A user. */
  record Known(User user, Proof proof) implements Caller {}

  /** A node, by its certificate. */
  record OfNode(String id) implements Caller {}

  /**
   * A client without valid credentials.
   *
   * @param claimed the name in the credentials if a user has it; empty otherwise, because a client
   *     can send anything there, also a secret
   */
  record Unknown(String claimed) implements Caller {

    /** A client that has not named itself, or was not asked to. */
    public static final Caller NAMELESS = new Unknown("");
  }

  /** The node cannot check the credentials now. */
  record Unchecked() implements Caller {}

  /** The name for logs; empty if it is unknown. */
  default String name() {
    if (this instanceof Known known) return known.user().name();
    if (this instanceof OfNode node) return "node " + node.id();
    return this instanceof Unknown unknown ? unknown.claimed() : "";
  }

  /** The kind of proof for logs; empty if there is none. */
  default String by() {
    if (this instanceof Known known) return known.proof().name().toLowerCase(Locale.ROOT);
    return this instanceof OfNode ? "certificate" : "";
  }
}
