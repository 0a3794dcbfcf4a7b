/**
 * Makes the reads and writes of a key in a consistent type linearizable: each key is a register
 * under single-decree Paxos with change functions (Rystsov 2018, CASPaxos).
 *
 * <p>Main types: {@link io.gramme.consensus.Condition}. Safety depends only on the round and on the
 * votes of the replicas. Queues and forwarding avoid duels between rounds.
 */
package io.gramme.consensus;
