/**
 * The coordination of reads and writes: by quorums, and by consensus for consistent keys. Rule of
 * the group: it reaches a record only through a message to its replica.
 */
package io.gramme.request;
