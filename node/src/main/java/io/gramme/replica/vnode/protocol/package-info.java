/**
 * The messages of a vnode, and their bytes.
 *
 * <p>Main types: {@link io.gramme.replica.vnode.protocol.VnodeProtocol}, {@link
 * io.gramme.replica.vnode.protocol.VnodeSerializer}. Rule: released bytes never change.
 */
package io.gramme.replica.vnode.protocol;
