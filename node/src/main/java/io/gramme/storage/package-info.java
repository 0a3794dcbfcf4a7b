/**
 * The storage of one node: data directory, group commit, records, hash trees and hints.
 *
 * <p>Main types: {@link io.gramme.storage.DataDirectory} (the directory of a node, with its
 * identity and incarnation), {@link io.gramme.storage.Loss} (what each loss of data voids), {@link
 * io.gramme.storage.records.Store} (the records of one partition), {@link
 * io.gramme.storage.records.HintStore}.
 *
 * <p>Rule: the incarnation changes before a read can return less than was stored. Damage causes an
 * exception, never a missing entry.
 */
package io.gramme.storage;
