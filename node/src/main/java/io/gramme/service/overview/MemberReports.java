package io.gramme.service.overview;

import io.gramme.core.model.NodeId;
import io.gramme.documents.overview.Installation;
import io.gramme.documents.overview.MemberReport;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * Requests the reports of the other members, and stores the last one of each. A member under load
 * can respond late, so its last report serves for some seconds instead. Thread-safe.
 */
final class MemberReports {

  /** The time that a member may take for a response before it counts as not responding. */
  static final long MAX_SILENCE_MILLIS = 5_000;

  /** The age up to which a report serves instead of a late one. */
  static final long MAX_AGE_MILLIS = 2 * MAX_SILENCE_MILLIS;

  private final NodeId self;
  private final MemberClient client;
  private final Duration timeout;
  private final LongSupplier nowMillis;
  private final Map<NodeId, Entry> entries = new HashMap<>();

  /**
   * What this node knows about one member.
   *
   * @param address the address of the start that received the last request
   * @param last the last report with content; {@link MemberReport#NONE} before the first
   * @param lastMillis the time of the last response
   * @param silentSinceMillis the time of the first request without a response; 0 if there is none
   */
  private record Entry(String address, MemberReport last, long lastMillis, long silentSinceMillis) {

    static final Entry NONE = new Entry("", MemberReport.NONE, 0, 0);

    /** The report of an earlier start only describes the installation. */
    Entry at(String current) {
      return address.equals(current) ? this : new Entry(current, last, 0, 0);
    }

    Entry answered(MemberReport report, long nowMillis) {
      return new Entry(address, report.isEmpty() ? last : report, nowMillis, 0);
    }

    Entry silent(long startMillis) {
      return silentSinceMillis > 0 ? this : new Entry(address, last, lastMillis, startMillis);
    }
  }

  /**
   * @param self the id of this node
   * @param timeout the time after which a request returns without its response
   * @param nowMillis the time of this node, in milliseconds since 1970
   */
  MemberReports(NodeId self, MemberClient client, Duration timeout, LongSupplier nowMillis) {
    this.self = self;
    this.client = client;
    this.timeout = timeout;
    this.nowMillis = nowMillis;
  }

  /**
   * Requests the report of a member.
   *
   * @param http its HTTP address
   * @param address the address of its current start
   * @return completes within the timeout and never fails: the report, or the last one if the member
   *     was not silent for long; {@link MemberReport#NONE} if there is none; empty if the member
   *     does not respond
   */
  CompletableFuture<Optional<MemberReport>> request(NodeId member, String http, String address) {
    long startMillis = nowMillis.getAsLong();
    update(member, known -> known.at(address));
    return client
        .report(http, self)
        // A late response counts too.
        .thenApply(report -> report.map(it -> store(member, it)))
        .toCompletableFuture()
        .copy()
        .completeOnTimeout(Optional.empty(), timeout.toMillis(), TimeUnit.MILLISECONDS)
        .thenApply(report -> report.or(() -> replacement(member, startMillis)));
  }

  private MemberReport store(NodeId member, MemberReport report) {
    update(member, known -> known.answered(report, nowMillis.getAsLong()));
    return report;
  }

  private Optional<MemberReport> replacement(NodeId member, long startMillis) {
    Entry known = update(member, it -> it.silent(startMillis));
    long now = nowMillis.getAsLong();
    if (now - known.silentSinceMillis() >= MAX_SILENCE_MILLIS) return Optional.empty();
    return Optional.of(
        now - known.lastMillis() < MAX_AGE_MILLIS ? known.last() : MemberReport.NONE);
  }

  /**
   * Whether to request a report although no operator asks: once after each start of a member, so
   * that its installation is known when it does not run, and until a silent member responds.
   *
   * @param address the address of its current start
   */
  synchronized boolean isDue(NodeId member, String address) {
    Entry known = entry(member);
    return known.silentSinceMillis() > 0 || !known.address().equals(address);
  }

  /** The time since which a member has not responded; 0 if it has. */
  synchronized long silentSinceMillis(NodeId member) {
    return entry(member).silentSinceMillis();
  }

  /** How an operator starts a member, from its last report. */
  synchronized Installation installation(NodeId member) {
    return entry(member).last().installation();
  }

  /** This node does not reach a member, so it sends no requests that the member could miss. */
  void onUnreachable(NodeId member) {
    update(member, known -> new Entry(known.address(), known.last(), 0, 0));
  }

  /** The last report can be from that node: before it had its ring, it passed as a wiped member. */
  synchronized void onOtherRing(NodeId member) {
    entries.remove(member);
  }

  private Entry entry(NodeId member) {
    return entries.getOrDefault(member, Entry.NONE);
  }

  private synchronized Entry update(NodeId member, UnaryOperator<Entry> change) {
    Entry changed = change.apply(entry(member));
    entries.put(member, changed);
    return changed;
  }
}
