package io.gramme.simulation.values;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.Events;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.simulation.ViolationException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The requests that write one key, and the checks that each takes effect once (I8). A node that
 * runs a request creates a version, called a copy here. The checks do not depend on how the store
 * recognizes copies. {@link UpdateHistory} checks sets and maps.
 */
final class RequestHistory {

  /** Limit "Displaced request entries". */
  private static final int REQUEST_ENTRIES_OF_VALUE = 32;

  private record Copy(ClientRequest request, Version version) {}

  /**
   * The end of a request for its client, whether it is a success or a failure.
   *
   * @param latestClockMillis latest time that any clock had shown until then
   */
  private record End(int request, Object origin, long latestClockMillis) {}

  private final Item item;

  private final Map<Object, ClientRequest> requests = new IdentityHashMap<>();
  private final List<End> ends = new ArrayList<>();

  /** The copies by the numbers of their versions. */
  private final List<Copy> copies = new ArrayList<>();

  private int begun;
  private Events applied = Events.NONE;

  /** The requests of which a replica has received a repeat. */
  private Events repeated = Events.NONE;

  private final Set<Dot> raised = new HashSet<>();

  RequestHistory(Item item) {
    this.item = item;
  }

  /**
   * Records that a request begins.
   *
   * @param seen versions that the client has read
   * @param origin the process or the client that gives the request its time
   * @param clockMillis time of the origin's clock
   */
  ClientRequest began(
      Content content, boolean hasContext, Events seen, Object origin, long clockMillis) {
    Events earlier = Events.NONE;
    for (End end : ends)
      if (end.origin() == origin || end.latestClockMillis() < clockMillis)
        earlier = earlier.and(end.request());
    var request =
        new ClientRequest(
            begun++,
            content.payload() instanceof Tombstone,
            hasContext,
            seen,
            requestsOf(seen),
            earlier,
            content.update());
    requests.put(nameOf(content.payload()), request);
    return request;
  }

  /** Records that the client has its result. */
  void ended(ClientRequest request, Object origin, long latestClockMillis) {
    ends.add(new End(request.number(), origin, latestClockMillis));
  }

  /** Records the payload that a node sends for a reset. */
  void prepared(ClientRequest request, Payload payload) {
    requests.put(payload, request);
  }

  ClientRequest of(Payload payload) {
    return requests.get(nameOf(payload));
  }

  /** An object that only one request has, and that the simulated messages keep. */
  private static Object nameOf(Payload payload) {
    return payload instanceof Value value ? value.data() : payload;
  }

  /** Those of some versions that one of these requests has created. */
  Events copiesOf(Events numbers, Events versions) {
    Events all = Events.NONE;
    for (int number : versions.toArray())
      if (numbers.contains(ofVersion(number).number())) all = all.and(number);
    return all;
  }

  /** Whether the request has created a version with this time. */
  boolean hasCopyAt(ClientRequest request, HybridTime time) {
    return copies.stream()
        .anyMatch(it -> it.request() == request && it.version().time().equals(time));
  }

  /** The request that has created the version with this number. */
  ClientRequest ofVersion(int number) {
    return copies.get(number).request();
  }

  /** The requests that have created these versions. */
  Events requestsOf(Events versions) {
    Events all = Events.NONE;
    for (int number : versions.toArray()) all = all.and(ofVersion(number).number());
    return all;
  }

  boolean isApplied(ClientRequest request) {
    return applied.contains(request.number());
  }

  /** The number of versions that are not the first of their request. */
  int repeats() {
    return copies.size() - applied.toArray().length;
  }

  /** Records the next version, and checks it against all earlier ones. */
  void created(ClientRequest request, Version version) {
    Copy copy = new Copy(request, version);
    boolean isRepeatable = request.update().map(it -> it.operation().isRepeatable()).orElse(true);
    if (isApplied(request) && !isRepeatable)
      throw broken(request + " has an increment that was applied before");
    for (Copy other : copies) {
      if (other.request() == request) checkExpiry(copy, other);
      if (item.settings().keepsSiblings()) continue;
      checkOrder(copy, other);
      checkOrder(other, copy);
    }
    copies.add(copy);
    applied = applied.and(request.number());
  }

  /** Records a version that raises the times of an update's texts, and applies nothing. */
  void createdAgain(ClientRequest request, Version version) {
    copies.add(new Copy(request, version));
  }

  void onRepeat(ClientRequest request) {
    repeated = repeated.and(request.number());
  }

  boolean isRepeated(ClientRequest request) {
    return repeated.contains(request.number());
  }

  /** A value is raised only directly above one whose client has not read it. */
  void onRaise(ClientRequest request, Version version) {
    raised.add(version.dot());
    boolean hasCause =
        copies.stream()
            .filter(it -> !it.request().seen().contains(request.number()))
            .anyMatch(it -> it.version().time().next().micros() == version.time().micros());
    if (item.type().isEmpty() && !hasCause)
      throw broken(request + " is raised above no write that it must replace");
  }

  /** A copy that lives longer would bring an expired value back. */
  private void checkExpiry(Copy one, Copy other) {
    // The lifetime of a client's raised copy counts from its time, and that copy replaces the
    // other.
    if (raised.contains(one.version().dot()) != raised.contains(other.version().dot())) return;
    if (!one.version().expiresMillis().equals(other.version().expiresMillis()))
      throw broken("the value of " + one.request() + " expires at two times");
  }

  /** With last-write-wins, a replica that receives both copies must keep the later request. */
  private void checkOrder(Copy earlier, Copy later) {
    if (!later.request().follows(earlier.request())) return;
    Siblings kept = Siblings.of(earlier.version()).merge(Siblings.of(later.version())).newest();
    if (kept.versions().contains(later.version())) return;
    boolean hasSeen = later.request().seen().contains(earlier.request().number());
    // Limit "Raised writes": the reader of the first copy has lost against the same write.
    if (hasSeen
        && raised.contains(earlier.version().dot())
        && !later.request().seenVersions().contains(numberOf(earlier))) return;
    throw broken(
        earlier.request()
            + " wins over "
            + later.request()
            + (hasSeen ? ", which has seen it" : ", which began after its end"));
  }

  private int numberOf(Copy copy) {
    return copies.contains(copy) ? copies.indexOf(copy) : copies.size();
  }

  /**
   * Checks the values that a client receives: one per request, and none of a replaced request.
   *
   * @param shown versions whose values the client receives
   * @param replaced versions that a write or a delete has seen, as far as the holder knows
   */
  void checkShown(String holder, Events shown, Events replaced) {
    Events gone = requestsOf(replaced);
    Events counted = Events.NONE;
    for (int number : shown.toArray()) {
      ClientRequest request = ofVersion(number);
      if (gone.contains(request.number()) && !mayHaveLostEntry(number, replaced))
        throw broken(holder + " shows " + request + ", which a later one has seen and replaced");
      if (counted.contains(request.number())) throw broken(holder + " shows " + request + " twice");
      counted = counted.and(request.number());
    }
  }

  /**
   * Whether one client has replaced another copy, and so many later writes that its request entry
   * is gone.
   */
  private boolean mayHaveLostEntry(int shown, Events replaced) {
    Copy twin = copies.get(shown);
    return !replaced.contains(shown)
        && copies.stream()
            .map(Copy::request)
            .filter(it ->
                it.seen().contains(twin.request().number()) && !it.seenVersions().contains(shown))
            .anyMatch(it ->
                countSince(it.seenVersions(), twin.version().time()) > REQUEST_ENTRIES_OF_VALUE);
  }

  private long countSince(Events versions, HybridTime time) {
    return Arrays.stream(versions.toArray())
        .filter(it -> copies.get(it).version().time().millis() >= time.millis())
        .count();
  }

  private ViolationException broken(String what) {
    return new ViolationException(item.key(), "I8: " + what);
  }
}
