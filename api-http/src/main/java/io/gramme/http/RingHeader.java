package io.gramme.http;

import io.gramme.core.model.NodeId;
import io.gramme.http.exchange.Header;
import java.util.List;
import java.util.Optional;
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

  /** The last header with its epoch, in one object, so that both always match. */
  private record Cached(long epoch, Optional<HttpHeader> header) {}

  private final LongSupplier epoch;
  private final Supplier<Set<NodeId>> late;
  private volatile Cached cached = new Cached(NO_RING, Optional.empty());

  /**
   * @param epoch the epoch of the current ring, 0 for none; called for every response
   */
  RingHeader(LongSupplier epoch, Supplier<Set<NodeId>> late) {
    this.late = late;
    this.epoch = epoch;
  }

  /** Adds the header to those of a response. */
  void addTo(List<HttpHeader> headers) {
    current().ifPresent(headers::add);
    Set<NodeId> members = late.get();
    if (members.isEmpty()) return;
    List<String> ids = members.stream().map(NodeId::value).sorted().limit(MAX_LATE).toList();
    headers.add(new HeaderLine(new Header(LATE, String.join(",", ids))));
  }

  /** The header for the current ring. */
  Optional<HttpHeader> current() {
    long now = epoch.getAsLong();
    Cached last = cached;
    if (last.epoch() == now) return last.header();
    Header header = new Header(NAME, Long.toString(now));
    Cached next =
        new Cached(now, now == NO_RING ? Optional.empty() : Optional.of(new HeaderLine(header)));
    cached = next;
    return next.header();
  }
}
