package io.gramme.cluster.catalog;

import io.gramme.cluster.liveness.Peers;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.NodeId;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * What differs between catalogs: which changes they accept, and the messages whose names are on the
 * wire and in journals.
 *
 * @param <C> the changes
 * @param <S> the catalog
 * @param <E> an entry in the format of journals and messages
 */
public interface CatalogRules<C extends CatalogKeeper.Change, S extends Catalog<S, E>, E> {

  /**
   * What a keeper knows about its node.
   *
   * @param isComplete whether the catalog holds all entries of the ring
   * @param reachesAll whether all other members are reachable
   */
  record Status(boolean hasRing, boolean isComplete, Peers peers, boolean reachesAll) {}

  /** The response to a change. */
  sealed interface Decision<E> {}

  /** The keeper stores an entry and sends it to its peers. */
  record Write<E>(E entry) implements Decision<E> {}

  /** The keeper has the entry already, and peers may lack it. */
  record Resend<E>(E entry) implements Decision<E> {}

  /** The change has no effect. */
  record Reject<E>(CatalogKeeper.Outcome reason) implements Decision<E> {}

  /** The actor name under which peers reach the keeper, and its id in the journal. */
  String path();

  S empty();

  /** The type of the changes. */
  Class<C> changes();

  Decision<E> decide(S catalog, C change, Status status);

  /**
   * The entry of a {@link Horizon} at a time. Empty if it would free too little, or if a member
   * could not read it.
   */
  Optional<E> horizon(S catalog, HybridTime time);

  /** Runs after each read of the journal. */
  default void onRecovered() {}

  /**
   * Receives the catalog of the journal whenever it may have changed, before it is published. It
   * can lack the changes since the node stopped, but no earlier ones.
   */
  default void onStored(S catalog) {}

  /** What the entries are, for log lines. */
  String subject();

  /** The size of an entry, about. */
  long bytesOf(E entry);

  CatalogKeeper.Adopted<E> adopted(List<E> entries);

  CatalogKeeper.Entries<E> entries(List<E> entries, NodeId from, long round);

  CatalogKeeper.Compare compare(
      long digest, ActorRef<CatalogKeeper.Command> replyTo, boolean isPartial, boolean isWaiting);

  CatalogKeeper.EntriesStored entriesStored(NodeId from, long round);
}
