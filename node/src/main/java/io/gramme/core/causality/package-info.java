/**
 * Determines which writes supersede others: dotted versions, version vectors and siblings.
 *
 * <p>Main types: {@link io.gramme.core.causality.Siblings} (the versions of a key), {@link
 * io.gramme.core.causality.LocalRecord} (the record that one vnode stores, with its writer id),
 * {@link io.gramme.core.causality.Context} (what a client sends with its next write).
 *
 * <p>No dot is used twice, and a message contains all siblings of a key. The vector entry {@code
 * a:5} covers {@code a:1} to {@code a:5}. This holds for every replica only because a node that
 * sends {@code a:5} also sends the siblings among {@code a:1} to {@code a:4}.
 */
package io.gramme.core.causality;
