/**
 * The replica of one partition on one node.
 *
 * <p>Main types: {@link io.gramme.replica.vnode.protocol.VnodeProtocol} (the messages), {@link
 * io.gramme.replica.vnode.Vnode} (the actor), {@link io.gramme.replica.vnode.RecordRules} (its
 * decisions), {@link io.gramme.replica.vnode.Voter} (its votes on consistent keys). Only the vnode
 * of a partition writes its records. It acknowledges a write only after the store has it with the
 * requested durability.
 */
package io.gramme.replica.vnode;
