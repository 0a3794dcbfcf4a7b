package io.gramme.cluster.access;

/** Which connections of clients a node accepts. */
public enum ClientLevel implements Level {
  /** http, and https if the node has a certificate. */
  ACCEPT,
  /** Only https, except for health checks. */
  REQUIRE
}
