package io.gramme.core.causality;

import io.gramme.core.causality.RequestEntry.Request;
import io.gramme.core.causality.VersionVector.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The requests that created the recent dots of a version vector.
 *
 * <p>Two replicas that each run a copy of one request create two dots, called twins. A version
 * passes its request entries on to the versions that supersede it. Whatever has replaced one twin
 * therefore also replaces the other, even if that one appears later.
 *
 * <p>Entries are bounded. Those of repeated requests stay longest, because their twins exist. Those
 * of other requests stay for the time in which a repeat may still follow.
 */
public final class RequestEntries {

  public static final RequestEntries NONE = new RequestEntries(List.of());

  private static final int MIN_SINGLE = 8;
  private static final int MIN_REPEATED = 16;
  private static final long REPEATED_MILLIS = Duration.ofDays(1).toMillis();

  /** The time after the start of a request in which a client may repeat it. */
  public static final long SINGLE_MILLIS = Duration.ofMinutes(1).toMillis();

  /** A remove that has seen a request can have an earlier time, if its clock is behind. */
  private static final long CLOCK_MARGIN_MILLIS = Duration.ofSeconds(10).toMillis();

  private static final Comparator<RequestEntry> NEWEST_FIRST =
      Comparator.comparingLong(RequestEntry::millis)
          .thenComparingLong(entry -> entry.request().nonce())
          .reversed();

  /** The highest numbers of request entries of a version. */
  public enum Limits {
    /** Also the limits of a context, which must fit into a header. */
    VALUE(32, 64),
    /** An update inherits these entries from the replica, not from a context. */
    DATA_TYPE(128, 1024);

    private final int single;
    private final int repeated;

    Limits(int single, int repeated) {
      this.single = single;
      this.repeated = repeated;
    }

    private int singleAt(long ageMillis) {
      return ageMillis < SINGLE_MILLIS ? single : MIN_SINGLE;
    }

    private int repeatedAt(long ageMillis) {
      return ageMillis < REPEATED_MILLIS ? repeated : MIN_REPEATED;
    }
  }

  /** Computes the request entries of a new version. */
  @FunctionalInterface
  public interface Change {

    /** The version has no request entries. */
    Change DROP_ALL = (inherited, dot) -> NONE;

    RequestEntries apply(RequestEntries inherited, Dot dot);
  }

  private final List<RequestEntry> entries;

  RequestEntries(List<RequestEntry> entries) {
    this.entries = entries;
  }

  /** The entries with one for the dot that a copy of a request creates. */
  public RequestEntries with(WriteIdentity identity, Dot dot, boolean isRemove) {
    List<RequestEntry> more = new ArrayList<>(entries);
    more.add(new RequestEntry(Request.of(identity), dot, identity.isRepeat(), isRemove));
    return new RequestEntries(more);
  }

  /**
   * The entries that a version inherits: the newest, those that are young enough and within the
   * limits, and that of the last remove.
   *
   * @param nowMillis milliseconds since 1970; 0 applies only the limits
   */
  public RequestEntries retained(Limits limits, long nowMillis) {
    if (entries.size() <= MIN_SINGLE) return this;
    Set<Request> repeated = repeatedRequests();
    List<RequestEntry> sorted = new ArrayList<>(entries);
    sorted.sort(NEWEST_FIRST);
    List<RequestEntry> kept = new ArrayList<>(entries.size());
    int singles = 0;
    int repeats = 0;
    boolean hasRemove = false;
    for (RequestEntry entry : sorted) {
      long ageMillis = nowMillis - entry.millis();
      boolean isKept =
          !repeated.isEmpty() && repeated.contains(entry.request())
              ? ++repeats <= limits.repeatedAt(ageMillis)
              : ++singles <= limits.singleAt(ageMillis);
      if (isKept || entry.isRemove() && !hasRemove) kept.add(entry);
      hasRemove |= entry.isRemove();
    }
    return kept.size() == entries.size() ? this : new RequestEntries(kept);
  }

  /** The entries whose dots a vector contains. */
  RequestEntries within(VersionVector dots) {
    return new RequestEntries(entries.stream().filter(it -> dots.covers(it.dot())).toList());
  }

  /** Whether a copy of the request has created a dot. */
  public boolean contains(WriteIdentity identity) {
    Request request = Request.of(identity);
    for (RequestEntry entry : entries) if (entry.request().equals(request)) return true;
    return false;
  }

  /** Whether a copy of the request has created a dot, perhaps with another time. */
  public boolean containsNonceOf(WriteIdentity identity) {
    return entries.stream().anyMatch(it -> it.request().nonce() == identity.nonce());
  }

  /**
   * Whether another copy of a request may have created a dot whose entry is gone.
   *
   * @param stored the dots to which these entries belong
   * @param read the context of the request, which covers no copy of it
   */
  public boolean mayHaveLost(
      WriteIdentity identity, Limits limits, VersionVector stored, VersionVector read) {
    if (entries.size() < MIN_SINGLE || !mayHaveDropped(identity, limits)) return false;
    Set<Dot> named = dots();
    for (Entry writer : stored.withoutRequests().entries()) {
      if (writer.time().compareTo(identity.time()) < 0 || writer.writerId() == Proposals.WRITER_ID)
        continue;
      for (long n = writer.counter(); n > read.counterOf(writer.writerId()); n--)
        if (!named.contains(new Dot(writer.writerId(), n))) return true;
    }
    return false;
  }

  /**
   * Whether the requests after this one would have displaced the entry of another copy. Only a
   * repeat has a copy that was recorded as single. A request that is repeated by now may have
   * counted as single when it displaced that entry.
   */
  private boolean mayHaveDropped(WriteIdentity identity, Limits limits) {
    long millis = Request.of(identity).millis();
    Set<Request> repeated = repeatedRequests();
    int singles = 0;
    int repeats = 0;
    long ageMillis = 0;
    for (RequestEntry entry : entries) {
      if (entry.millis() < millis) continue;
      if (!entry.isRepeat()) singles++;
      if (repeated.contains(entry.request())) repeats++;
      ageMillis = Math.max(ageMillis, entry.millis() - millis);
    }
    return repeats >= limits.repeatedAt(ageMillis)
        || identity.isRepeat() && singles >= limits.singleAt(ageMillis);
  }

  /** Whether a remove may have seen a copy of the request. */
  public boolean hasRemoveAfter(WriteIdentity identity) {
    long since = Request.of(identity).millis() - CLOCK_MARGIN_MILLIS;
    for (RequestEntry entry : entries) if (entry.isRemove() && entry.millis() >= since) return true;
    return false;
  }

  /** The dots of each request that has created several. */
  Collection<Set<Dot>> twins() {
    if (entries.size() < 2) return List.of();
    Set<Request> repeated = repeatedRequests();
    if (repeated.isEmpty()) return List.of();
    Map<Request, Set<Dot>> dots = new HashMap<>();
    for (RequestEntry entry : entries) {
      if (repeated.contains(entry.request()))
        dots.computeIfAbsent(entry.request(), request -> new HashSet<>()).add(entry.dot());
    }
    dots.values().removeIf(copies -> copies.size() < 2);
    return dots.values();
  }

  /** The dots that may have a twin. */
  Set<Dot> dots() {
    Set<Dot> dots = new HashSet<>(2 * entries.size());
    for (RequestEntry entry : entries) dots.add(entry.dot());
    return dots;
  }

  List<RequestEntry> list() {
    return entries;
  }

  private Set<Request> repeatedRequests() {
    Set<Request> repeated = new HashSet<>();
    for (RequestEntry entry : entries) if (entry.isRepeat()) repeated.add(entry.request());
    return repeated;
  }
}
