/**
 * Users, their permissions and the security levels of the ring, which all nodes store.
 *
 * <p>Main types: {@link io.gramme.cluster.access.AccessCatalog}, {@link
 * io.gramme.cluster.access.AccessKeeper}. Rule: after concurrent changes, only what all of them
 * allow is allowed.
 */
package io.gramme.cluster.access;
