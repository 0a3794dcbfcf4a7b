package io.gramme.http;

import io.gramme.core.model.NodeId;
import io.gramme.http.exchange.Header;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpHeader;

/**
 * Adds the epoch of the current ring to every response: {@code X-Gramme-Ring: EPOCH}. A client with
 * an earlier ring thus knows immediately that it must read the new one. A node without a ring adds
 * no header. While members are late, {@code X-Gramme-Late} names them, so that a client can ask
 * them last. Thread-safe.
 */
final class RingHeader {

  private static final String NAME = "X-Gramme-Ring";
  private static final String LATE = "X-Gramme-Late";
  private static final int MAX_LATE = 8;
  private static final long NO_RING = 0;

  /** The last headers with their sources, in one object, so that they always match. */
  private record Cached(long epoch, Set<NodeId> late, List<HttpHeader> headers) {}

  private final LongSupplier epoch;
  private final Supplier<Set<NodeId>> late;
  private volatile Cached cached = new Cached(NO_RING, Set.of(), List.of());

  /**
   * @param epoch the epoch of the current ring, 0 for none; called for every response
   */
  RingHeader(LongSupplier epoch, Supplier<Set<NodeId>> late) {
    this.late = late;
    this.epoch = epoch;
  }

  /** The headers for the current ring and its late members. */
  List<HttpHeader> current() {
    long now = epoch.getAsLong();
    Set<NodeId> members = late.get();
    Cached last = cached;
    if (last.epoch() == now && last.late().equals(members)) return last.headers();
    Cached next = new Cached(now, members, headers(now, members));
    cached = next;
    return next.headers();
  }

  private static List<HttpHeader> headers(long epoch, Set<NodeId> late) {
    List<HttpHeader> headers = new ArrayList<>();
    if (epoch != NO_RING) headers.add(new HeaderLine(new Header(NAME, Long.toString(epoch))));
    List<String> ids = late.stream().map(NodeId::value).sorted().limit(MAX_LATE).toList();
    if (!ids.isEmpty()) headers.add(new HeaderLine(new Header(LATE, String.join(",", ids))));
    return List.copyOf(headers);
  }
}
