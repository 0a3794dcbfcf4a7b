/**
 * The checker of histories.
 *
 * <p>Main types: {@link io.gramme.soak.check.Verdict}, {@link io.gramme.soak.check.Violation}.
 * Rule: it reports only what no correct store can do. A read with a sloppy quorum can be stale, and
 * a write without an acknowledgement can take effect or not.
 */
package io.gramme.soak.check;
