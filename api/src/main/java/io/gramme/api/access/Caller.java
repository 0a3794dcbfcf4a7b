package io.gramme.api.access;

import io.gramme.access.User;
import io.gramme.http.exchange.Client;
import java.util.Locale;
import java.util.concurrent.CompletionStage;

/** The sender of a request, as its credentials show. */
sealed interface Caller {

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
  record Unknown(String claimed) implements Caller {}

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

  /**
   * The client of a checked request. It tells the log later who has sent the request.
   *
   * @param isObserver whether it may read the statistics of the node
   */
  record Identified(Client client, Caller caller, boolean isObserver) implements Client {

    @Override
    public CompletionStage<?> whenDisconnected() {
      return client.whenDisconnected();
    }

    @Override
    public Peer peer() {
      return client.peer();
    }
  }

  /** The sender of a request that was checked; without a name for all others. */
  static Caller of(Client client) {
    return client instanceof Identified identified ? identified.caller() : new Unknown("");
  }
}
