package io.gramme.cluster.catalog;

import java.util.List;

/**
 * Entries that every node stores. Nodes that exchange their entries, in any order, end with equal
 * catalogs.
 *
 * @param <S> this type of catalog
 * @param <E> an entry in the format of journals and messages
 */
public interface Catalog<S, E> {

  /** A hash that is equal for equal catalogs, on every JVM. */
  long digest();

  /** All entries in the order in which a peer needs them. Each access encodes an entry again. */
  List<E> encoded();

  /** The entries that this catalog must store for those of a peer. */
  List<E> wanted(List<E> others);

  /** The result of merging entries into this catalog. */
  S with(List<E> others);
}
