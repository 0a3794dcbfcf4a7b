/**
 * TLS between nodes: certificates, the engine that encrypts open connections, and the level of the
 * ring.
 *
 * <p>Main type: {@link io.gramme.cluster.tls.Certificates}. Rule: a node that must encrypt never
 * sends plain bytes instead.
 */
package io.gramme.cluster.tls;
