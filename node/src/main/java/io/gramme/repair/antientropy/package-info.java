/**
 * Background repair of replicas. It compares replicas by their hash trees (Dynamo §4.7).
 *
 * <p>Main types: {@link io.gramme.repair.antientropy.AntiEntropy} (the actor), {@link
 * io.gramme.repair.antientropy.SessionScheduler} (which pair of replicas to compare next) and
 * {@link io.gramme.repair.antientropy.SessionRound} (the comparison of one pair). Rule of the
 * package: a replica becomes verified only after it was compared with all other primaries.
 */
package io.gramme.repair.antientropy;
