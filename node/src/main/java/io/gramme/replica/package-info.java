/**
 * What a node stores for the ring, and how it responds about that: vnodes, hints and change logs.
 * Rule of the group: only the vnode of a partition writes its records.
 */
package io.gramme.replica;
