/**
 * The transfer of partitions (Dynamo §4.9, §6.2 strategy 3). A new replica fetches the partition,
 * compares it with the old replicas and publishes its progress. An old replica finally deletes its
 * records.
 *
 * <p>Main types: {@link io.gramme.repair.transfer.Transfers} (the actor for all transfers of a
 * node), {@link io.gramme.repair.transfer.TransferRound} (the protocol of one transfer) and {@link
 * io.gramme.repair.transfer.CleanupRound} (the protocol of a cleanup); each round has a runner that
 * builds its messages. Rule of the package: a new replica is complete only after all old replicas
 * have a fence and were compared with it. A cleanup deletes only records that all current replicas
 * store.
 */
package io.gramme.repair.transfer;
