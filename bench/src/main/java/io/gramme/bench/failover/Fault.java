package io.gramme.bench.failover;

/** What happens to the server that has all connections. */
enum Fault {
  /** Its process is killed. */
  KILL,
  /** It loses the other servers, and its clients still reach it. */
  CUT
}
