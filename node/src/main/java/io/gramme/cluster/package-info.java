/**
 * What a node shares with its peers apart from keys: reachability, the ring state, bucket
 * properties, users and certificates. Rule of the group: it neither reads nor writes a record.
 */
package io.gramme.cluster;
