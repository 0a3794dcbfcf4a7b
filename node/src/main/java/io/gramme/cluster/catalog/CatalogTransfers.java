package io.gramme.cluster.catalog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * The catalogs that this node is sending to peers. It sends them in pages, because the transport
 * drops larger messages. The next page follows when the peer has stored the previous one.
 *
 * <p>A transfer without a confirmation ends. The peer asks again and does not store entries twice.
 *
 * @param <P> a peer
 * @param <E> an entry of the catalog
 */
public final class CatalogTransfers<P, E> {

  /**
   * The size of a page, about. One larger entry has its own page. Encoded, a page can take three
   * times as much.
   */
  public static final long PAGE_BYTES = 1 << 20;

  /** The highest number of transfers at once. Other peers ask again later. */
  public static final int MAX_CONCURRENT = 8;

  /**
   * A part of the catalog.
   *
   * @param round the number that the peer confirms; negative, to differ from {@link PendingChanges}
   */
  public record Page<P, E>(P to, long round, List<E> entries) {}

  /**
   * A transfer.
   *
   * @param page the page that the peer has not confirmed
   * @param rest the entries after it
   */
  private record Transfer<P, E>(Page<P, E> page, List<E> rest) {}

  private final ToLongFunction<E> bytesOf;
  private final Map<Long, Transfer<P, E>> byRound = new HashMap<>();
  private long lastRound;

  /**
   * @param bytesOf the size of an entry, about
   */
  public CatalogTransfers(ToLongFunction<E> bytesOf) {
    this.bytesOf = bytesOf;
  }

  /**
   * Starts a transfer, unless too many others are in progress. If one to this peer is, returns its
   * current page again: the peer still asks, so it may have lost that page.
   *
   * @param catalog returns all entries in the order in which to send them
   */
  public Optional<Page<P, E>> begin(P peer, Supplier<List<E>> catalog) {
    Optional<Page<P, E>> current =
        byRound.values().stream()
            .map(Transfer::page)
            .filter(page -> page.to().equals(peer))
            .findAny();
    if (current.isPresent() || byRound.size() >= MAX_CONCURRENT) return current;
    return Optional.of(next(peer, catalog.get()));
  }

  /** Records that a peer has stored a page. Returns the next page, if there is one. */
  public Optional<Page<P, E>> confirm(long round) {
    Transfer<P, E> transfer = byRound.remove(round);
    return transfer == null || transfer.rest().isEmpty()
        ? Optional.empty()
        : Optional.of(next(transfer.page().to(), transfer.rest()));
  }

  /** Ends the transfer of a page that the peer did not confirm in time. */
  public void abandon(long round) {
    byRound.remove(round);
  }

  /** The numbers of all unconfirmed pages. */
  public Set<Long> rounds() {
    return Set.copyOf(byRound.keySet());
  }

  private Page<P, E> next(P peer, List<E> rest) {
    int size = 0;
    long bytes = 0;
    while (size < rest.size()) {
      bytes += bytesOf.applyAsLong(rest.get(size));
      if (bytes > PAGE_BYTES && size > 0) break;
      size++;
    }
    Page<P, E> page = new Page<>(peer, --lastRound, List.copyOf(rest.subList(0, size)));
    byRound.put(lastRound, new Transfer<>(page, rest.subList(size, rest.size())));
    return page;
  }
}
