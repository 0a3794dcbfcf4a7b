package io.gramme.api.access;

import java.net.InetAddress;

/** A client, as the limits of a node distinguish it from others: a user, or else an address. */
public sealed interface Requester {

  /** A user that has proven its name, at any address. */
  record OfUser(String name) implements Requester {}

  /** All other requests from one address, which can be that of a proxy. */
  record OfAddress(InetAddress address) implements Requester {}

  /** The user that a check has found, or else this requester. */
  default Requester identifiedAs(Caller caller) {
    return caller instanceof Caller.Known known ? new OfUser(known.user().name()) : this;
  }
}
