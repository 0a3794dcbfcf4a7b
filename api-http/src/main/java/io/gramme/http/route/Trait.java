package io.gramme.http.route;

import io.gramme.http.exchange.Request;

/** What the server must know of a path in the {@link RouteTable} before it calls the resource. */
public enum Trait {
  /** The server responds also at its limits, and while it has no actors. */
  HEALTH_CHECK,
  /** Peers read the path to find a node, also before they have a certificate. */
  PROBE,
  /** Anyone may send it, so its body has a small limit. */
  ENROLMENT,
  /** The body has records with all siblings of their keys, so it can be larger than a value. */
  IMPORT,
  /** The row also serves all paths below its own. */
  FOLDER;

  /** Whether the path of a request has this trait. */
  public boolean appliesTo(Request head) {
    return RouteTable.row(head.route()).filter(row -> row.traits().contains(this)).isPresent();
  }
}
