package io.gramme.api.access;

import io.gramme.api.access.AuditEntry.Outcome;
import io.gramme.http.admin.RefusalCounts;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Json;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Status;
import io.gramme.http.route.ChangeLog;
import io.gramme.http.route.RouteTable;
import io.gramme.model.Excerpt;
import io.gramme.model.PrintableText;
import io.gramme.stats.LastHour;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The audit log: all rejected requests, and all changes of the ring, users, grants, levels and
 * properties. Each line is a JSON object. Equal entries between two calls of {@link #write} become
 * one line. No entry contains a key, a value, a secret or a query. Thread-safe.
 */
public final class AuditLog implements ChangeLog, RefusalCounts {

  /** The number of different entries between two calls of {@link #write}. */
  static final int MAX_ENTRIES = 1_000;

  private static final int MAX_TEXT = 300;

  /** The fields of administrative requests that the log shows. */
  private static final Set<String> SHOWN =
      Set.of(
          "access",
          "by",
          "capacity",
          "change",
          "clients",
          "force",
          "from",
          "keep",
          "members",
          "name",
          "node",
          "nodes",
          "on",
          "permissions",
          "plan",
          "seed",
          "user",
          "zone");

  private static final Logger LOG = LoggerFactory.getLogger("gramme.audit");

  private final String node;
  private final LongSupplier millis;
  private final Consumer<String> lines;
  private final LastHour<LongAdder> refusals;

  /** The time since which the access check reports all refusals; 0 while it does not. */
  private volatile long countedSinceMillis;

  private final Map<AuditEntry, Occurrences> entries = new LinkedHashMap<>();
  private long omitted;

  private record Occurrences(long firstMillis, long times) {

    Occurrences next() {
      return new Occurrences(firstMillis, times + 1);
    }
  }

  /**
   * @param node the id of this node
   * @param millis the current time
   */
  public AuditLog(String node, LongSupplier millis) {
    this(node, millis, LOG::info);
  }

  AuditLog(String node, LongSupplier millis, Consumer<String> lines) {
    this.node = node;
    this.millis = millis;
    this.lines = lines;
    this.refusals = new LastHour<>(LongAdder::new, nowNanos());
  }

  /** Adds a request that was rejected because of its {@code Host} or {@code Origin}. */
  public void misdirected(Request head, Response refusal) {
    add(
        entry(
            head,
            head.client().peer(),
            Caller.of(head.client()),
            Requirement.NOTHING,
            "",
            "",
            Outcome.REFUSED,
            refusal.status()));
  }

  /**
   * Adds a request that the access check rejects.
   *
   * @param isBinding whether the client receives the refusal; false at the level {@code watch}
   */
  void refused(
      Request head, Peer peer, Caller caller, Requirement needs, int status, boolean isBinding) {
    refusals.at(nowNanos()).increment();
    Outcome outcome = isBinding ? Outcome.REFUSED : Outcome.WOULD_REFUSE;
    add(entry(head, peer, caller, needs, "", "", outcome, status));
  }

  /**
   * Records whether the access check evaluates all requests now.
   *
   * @param isComplete whether it does, at the levels {@code watch} and {@code enforce}
   */
  void evaluates(boolean isComplete) {
    if (isComplete != countedSinceMillis > 0) countedSinceMillis = isComplete ? now() : 0;
  }

  @Override
  public Optional<Instant> countedSince() {
    long since = countedSinceMillis;
    return since == 0
        ? Optional.empty()
        : Optional.of(Instant.ofEpochMilli(since).truncatedTo(ChronoUnit.SECONDS));
  }

  @Override
  public long refusalsInLastHour() {
    return refusals.all(nowNanos()).stream().mapToLong(LongAdder::sum).sum();
  }

  private long nowNanos() {
    return TimeUnit.MILLISECONDS.toNanos(now());
  }

  @Override
  public DeferredResponse changed(Request request, String path, DeferredResponse deferred) {
    if (!request.isChange()) return deferred;
    if (deferred instanceof DeferredResponse.Now now) {
      add(request, path, now.response().status());
      return deferred;
    }
    if (deferred instanceof DeferredResponse.LaterAny any)
      return new DeferredResponse.LaterAny(
          any.stage().thenApply(next -> changed(request, path, next)));
    return deferred instanceof DeferredResponse.Later<?> later
        ? later(request, path, later)
        : deferred;
  }

  private <T> DeferredResponse later(
      Request request, String path, DeferredResponse.Later<T> later) {
    return DeferredResponse.later(
        later.stage(),
        outcome -> {
          Response response = later.then().apply(outcome);
          add(request, path, response.status());
          return response;
        });
  }

  private void add(Request request, String path, int status) {
    // After 503, the change may have happened.
    if (Status.isClientError(status)) return;
    add(
        entry(
            request,
            request.client().peer(),
            Caller.of(request.client()),
            RouteTable.needs(request).orElse(Requirement.ANY_USER),
            path,
            path.isEmpty() ? "" : content(request),
            Outcome.ALLOWED,
            status));
  }

  private static String content(Request request) {
    Optional<Map<String, Object>> fields = Json.object(request.body());
    if (fields.isEmpty()) return "";
    Map<String, Object> shown = new LinkedHashMap<>(fields.get());
    shown.keySet().retainAll(SHOWN);
    return shown.isEmpty() ? "" : shortened(new Json(shown).bytes().text());
  }

  private static AuditEntry entry(
      Request head,
      Peer peer,
      Caller caller,
      Requirement needs,
      String path,
      String change,
      Outcome outcome,
      int status) {
    return new AuditEntry(
        caller.name(),
        caller.by(),
        peer.address().getHostAddress(),
        peer.isEncrypted(),
        new Excerpt(head.method()).toString(),
        path,
        needs.names(),
        needs.permissions().isEmpty() ? "" : shortened(needs.on().toString()),
        change,
        outcome,
        status);
  }

  private static String shortened(String text) {
    return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT) + "...";
  }

  private synchronized void add(AuditEntry entry) {
    Occurrences before = entries.get(entry);
    if (before != null) entries.put(entry, before.next());
    else if (entries.size() < MAX_ENTRIES) entries.put(entry, new Occurrences(now(), 1));
    else omitted++;
  }

  private long now() {
    return millis.getAsLong();
  }

  /** Writes the entries since the last call. */
  public void write() {
    Map<AuditEntry, Occurrences> written;
    long more;
    synchronized (this) {
      written = new LinkedHashMap<>(entries);
      more = omitted;
      entries.clear();
      omitted = 0;
    }
    written.forEach((entry, times) -> write(times.firstMillis(), entry.fields(), times.times()));
    if (more > 0) write(now(), Map.of("outcome", "more than " + MAX_ENTRIES + " entries"), more);
  }

  private void write(long atMillis, Map<String, Object> fields, long times) {
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("time", Instant.ofEpochMilli(atMillis).toString());
    line.put("node", node);
    line.putAll(fields);
    line.put("times", times);
    lines.accept(PrintableText.of(new Json(line).bytes().text()));
  }
}
