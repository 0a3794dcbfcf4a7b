/**
 * Makes the reads and writes of a key in a consistent type linearizable: each key is a register
 * under single-decree Paxos with change functions (Rystsov 2018, CASPaxos). The same round makes
 * the conditional writes of ordinary buckets atomic, see {@link io.gramme.request.consensus.Check}.
 *
 * <p>Main types: {@link io.gramme.request.consensus.ConsensusRound}, {@link
 * io.gramme.request.consensus.Condition}, {@link io.gramme.request.consensus.ConsensusRequests}. A
 * key is safe through the round and the votes of its replicas alone. Queues and forwarding only
 * avoid duels between rounds.
 */
package io.gramme.request.consensus;
