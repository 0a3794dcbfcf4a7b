/**
 * The record of a soak run: requests, faults and audits.
 *
 * <p>Main types: {@link io.gramme.soak.history.Entry}, {@link io.gramme.soak.history.HistoryFile}.
 * Rule: a history contains all that the checker needs.
 */
package io.gramme.soak.history;
