/**
 * What the ports of a node have in common, whatever their protocol.
 *
 * <p>Main type: {@link io.gramme.api.SharedByPorts}. Rule: nothing here depends on HTTP or Protocol
 * Buffers. A rule returns an outcome, and each port turns it into its own response.
 */
package io.gramme.api;
