/**
 * Requests that wait for a change: watches, and pages of a change feed. {@link
 * io.gramme.api.waiting.WaitingRequests} makes the {@link io.gramme.api.waiting.Attempts} of a
 * request until one has a result. No service of the node waits, and no other node has state for a
 * waiting request.
 */
package io.gramme.api.waiting;
