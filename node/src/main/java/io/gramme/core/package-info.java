/**
 * The values and algorithms of the store: keys, causality, data types, indexes, hash trees, quorums
 * and the ring. Rule of the group: it uses no other group, and no actor.
 */
package io.gramme.core;
