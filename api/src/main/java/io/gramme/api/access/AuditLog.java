package io.gramme.api.access;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.api.access.AuditEntry.Outcome;
import io.gramme.api.metrics.RequestOutcome;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.PrintableText;
import io.gramme.platform.stats.LastHour;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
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
public final class AuditLog {

  /** The number of different entries between two calls of {@link #write}. */
  static final int MAX_ENTRIES = 1_000;

  private static final int MAX_TEXT = 300;

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Logger LOG = LoggerFactory.getLogger("gramme.audit");

  private final String node;
  private final LongSupplier millis;
  private final Consumer<String> lines;
  private final LastHour<LongAdder> refusals;

  /** The time since which the access check reports all refusals; 0 while it does not. */
  private volatile long countedSinceMillis;

  private final Map<AuditEntry, Occurrences> entries = new LinkedHashMap<>();
  private long omitted;

  /**
   * What an administrative request changes.
   *
   * @param content the fields of the request, without secrets
   */
  public record Change(String path, String content) {

    /** For requests whose path can contain a key. The requirement names their bucket. */
    public static final Change UNNAMED = new Change("", "");
  }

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

  /** A log that passes its lines to {@code lines}. */
  public AuditLog(String node, LongSupplier millis, Consumer<String> lines) {
    this.node = node;
    this.millis = millis;
    this.lines = lines;
    this.refusals = new LastHour<>(LongAdder::new, nowNanos());
  }

  /** Adds a request that its port has rejected before the access check. */
  public void misdirected(Attempt attempt, int status) {
    add(entry(attempt, Caller.Unknown.NAMELESS, Change.UNNAMED, Outcome.REFUSED, status));
  }

  /**
   * Adds a request that the access check rejects.
   *
   * @param isBinding whether the client receives the refusal; false at the level {@code watch}
   */
  void refused(Attempt attempt, Caller caller, Decision.Reason reason, boolean isBinding) {
    refusals.at(nowNanos()).increment();
    Outcome outcome = isBinding ? Outcome.REFUSED : Outcome.WOULD_REFUSE;
    add(entry(attempt, caller, Change.UNNAMED, outcome, reason.status()));
  }

  /**
   * Records whether the access check evaluates all requests now.
   *
   * @param isComplete whether it does, at the levels {@code watch} and {@code enforce}
   */
  void evaluates(boolean isComplete) {
    if (isComplete != countedSinceMillis > 0) countedSinceMillis = isComplete ? now() : 0;
  }

  /** The start of the time in which this node has counted all refusals; empty if it does not. */
  public Optional<Instant> countedSince() {
    long since = countedSinceMillis;
    return since == 0
        ? Optional.empty()
        : Optional.of(Instant.ofEpochMilli(since).truncatedTo(ChronoUnit.SECONDS));
  }

  /** The requests of the last hour that the access check has rejected, or would have. */
  public long refusalsInLastHour() {
    return refusals.all(nowNanos()).stream().mapToLong(LongAdder::sum).sum();
  }

  private long nowNanos() {
    return TimeUnit.MILLISECONDS.toNanos(now());
  }

  /** Adds a change of properties when it has ended, unless it has certainly changed nothing. */
  public void changed(Attempt attempt, Caller caller, RequestOutcome outcome) {
    switch (outcome) {
      case DONE -> changed(attempt, caller, Change.UNNAMED, 204);
      case UNAVAILABLE -> changed(attempt, caller, Change.UNNAMED, 503);
      case FAILED -> changed(attempt, caller, Change.UNNAMED, 500);
      case ABSENT, CONFLICT, REFUSED -> {}
    }
  }

  /** Adds a request that has changed something, or may have. */
  public void changed(Attempt attempt, Caller caller, Change change, int status) {
    add(entry(attempt, caller, change, Outcome.ALLOWED, status));
  }

  private static AuditEntry entry(
      Attempt attempt, Caller caller, Change change, Outcome outcome, int status) {
    Peer peer = attempt.peer();
    Requirement needs = attempt.needs();
    return new AuditEntry(
        caller.name(),
        caller.by(),
        peer.address().getHostAddress(),
        peer.isEncrypted(),
        new Excerpt(attempt.method()).toString(),
        change.path(),
        needs.names(),
        needs.permissions().isEmpty() ? "" : shortened(needs.on().toString()),
        shortened(change.content()),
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
    try {
      lines.accept(PrintableText.of(Blob.wrap(JSON.writeValueAsBytes(line)).text()));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException("cannot write the entry as JSON", e);
    }
  }
}
