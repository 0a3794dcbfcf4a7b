package io.gramme.cluster.access;

/** What nodes send to each other and accept. Adjacent levels can communicate. */
public enum NodeLevel implements Level {
  /** Plain connections. Nodes need no certificate. */
  OFF,
  /** Nodes send plain bytes and accept TLS too. */
  ACCEPT,
  /** Nodes send TLS and accept plain connections too. */
  SPEAK,
  /** Nodes send and accept only TLS with the certificate of a node. */
  REQUIRE
}
