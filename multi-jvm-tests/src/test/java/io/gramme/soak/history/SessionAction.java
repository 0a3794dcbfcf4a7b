package io.gramme.soak.history;

/** A request in the life of a user's session. */
public enum SessionAction {
  /** A put with a lifetime that exceeds each run. */
  LOGIN,
  /** A renewal that returns the value, and asks for a longer lifetime than all earlier ones. */
  RENEWAL,
  /** A delete without a context. */
  LOGOUT,
  /** A read from all primaries of a healed ring. */
  AUDIT
}
