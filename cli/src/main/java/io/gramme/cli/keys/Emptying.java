package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import io.gramme.cli.copy.records.DeletedKeys;
import io.gramme.cli.copy.records.RingRanges;
import io.gramme.cli.session.FailoverSession;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.ObjectPath;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.session.Retries;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Excerpt;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.apache.hc.core5.http.HttpStatus;

/**
 * Deletes the keys of a bucket, each only if it has not changed since its read. It holds one page.
 * Used once.
 */
final class Emptying {

  private final FailoverSession ring;
  private final String storedKeys;
  private final BatchRequests batches;
  private final RingRanges ranges;
  private final DeletedKeys deletedKeys;
  private final Console console;

  /** Without the keys of ranges. */
  private long deleted;

  private long changed;

  Emptying(FailoverSession ring, ObjectPath bucket, Console console) {
    this.ring = ring;
    this.storedKeys = bucket.keysPath() + "?keys=true&encoded=true&max=" + BatchRequests.MAX_KEYS;
    this.batches = new BatchRequests(ring, bucket, "?encoded=true&pr=quorum");
    this.ranges = new RingRanges(ring::sendOnce, bucket);
    this.deletedKeys = new DeletedKeys(ring::send, bucket);
    this.console = console;
  }

  /**
   * Deletes most keys of a large bucket ahead of {@link #run}. Returns whether it has deleted any.
   */
  boolean deleteRanges() {
    new RangeEmptying(ranges, console.meter()).run();
    return hasDeletedRanges();
  }

  private boolean hasDeletedRanges() {
    return ranges.deleted() > 0 || !ranges.isCountExact();
  }

  String deletedText() {
    return (ranges.isCountExact() ? "" : "at least ")
        + BucketCommands.keysText(ranges.deleted() + deleted);
  }

  /**
   * Deletes the results of a query, and returns the number of all deleted keys.
   *
   * @param count counts the results
   * @param prefix the beginning of the keys of the query; empty for the whole bucket
   * @throws StoppedException unless every listed key is deleted
   */
  long run(QueryResults keys, LongSupplier count, Blob prefix) {
    ProgressMeter meter = console.meter();
    long total = 0;
    try {
      total = count.getAsLong();
      while (total > 0 && keys.hasNext()) {
        meter.show("deleting", deleted, total, "keys");
        delete(keys.nextValues(Long.MAX_VALUE).stream().map(Emptying::deleteOf).toList());
      }
      if (prefix.size() == 0 && changed == 0) deleteHidden();
      if (changed == 0) confirmDeletes(prefix);
      if (changed > 0)
        throw new StoppedException(
            Exit.REFUSED,
            "The bucket keeps "
                + BucketCommands.keysText(changed)
                + " that a client has written since the list.");
      return ranges.deleted() + deleted;
    } catch (StoppedException e) {
      if (total == 0 && !hasDeletedRanges()) throw e;
      throw new StoppedException(
          e.exit(),
          "%s%nDeleted %s so far. The same command continues."
              .formatted(e.getMessage(), deletedText()));
    } finally {
      meter.end();
    }
  }

  private static ObjectNode deleteOf(ObjectNode read) {
    return read.retain("key", "context")
        .put("delete", true)
        .put("if_not_modified", read.path("context").asText());
  }

  /**
   * With last-write-wins, a tombstone or an expired value can hide a sibling from a time when the
   * bucket kept them. No query returns such a key, but the list of a single replica does.
   */
  private void deleteHidden() {
    long counted = deleted;
    try {
      String continuation = "";
      do {
        ObjectResponse response = ring.send(ObjectRequest.of("GET", storedKeys + continuation));
        if (response.status() == HttpStatus.SC_FORBIDDEN) {
          console.errorLine(
              "Warning: without list_keys, siblings that a tombstone hides can stay.");
          return;
        }
        if (!response.isDone())
          throw StoppedException.of("The remaining keys cannot be listed", response.refusal());
        JsonNode page = NodeResponse.of(response).tree();
        delete(deletesOfAbsent(page.path("keys").valueStream().toList()));
        String next = page.path("continuation").asText("");
        continuation = next.isEmpty() ? "" : "&continuation=" + ObjectPath.encoded(next, false);
      } while (!continuation.isEmpty());
    } finally {
      deleted = counted;
    }
  }

  /** The node confirms only at primaries. A key that it leaves is deleted as a client does. */
  private void confirmDeletes(Blob prefix) {
    long counted = deleted;
    try {
      deletedKeys.confirm(prefix, this::deleteIfAbsent);
    } finally {
      deleted = counted;
    }
  }

  private void deleteIfAbsent(List<Blob> names) {
    for (List<Blob> some : Lists.partition(names, BatchRequests.MAX_KEYS))
      delete(
          deletesOfAbsent(
              some.stream()
                  .<JsonNode>map(it -> TextNode.valueOf(PercentCode.encode(it)))
                  .toList()));
  }

  private void delete(List<ObjectNode> page) {
    List<ObjectNode> left = page;
    Multiset<JsonNode> conflicts = HashMultiset.create();
    for (int failures = 0; !left.isEmpty(); ) {
      List<ObjectNode> results = batches.send("write", left);
      List<ObjectNode> again = new ArrayList<>();
      List<JsonNode> differing = new ArrayList<>();
      for (int i = 0; i < results.size(); i++) {
        JsonNode key = left.get(i).get("key");
        if (results.get(i).path("status").asInt() != HttpStatus.SC_PRECONDITION_FAILED) {
          if (!hasEnded(results.get(i), failures + 1 < Retries.LONG.attempts()))
            again.add(left.get(i));
        } else if (conflicts.add(key, 1) < Retries.LONG.attempts()) differing.add(key);
        else changed++;
      }
      if (!again.isEmpty()) console.pause(Retries.LONG.pauseAfter(++failures));
      again.addAll(deletesOfAbsent(differing));
      again.addAll(left.subList(results.size(), left.size()));
      left = again;
    }
  }

  /**
   * Reads keys, and returns the deletes of those that have only tombstones. Such a tombstone can be
   * that of a failed attempt, which fewer replicas store than the bucket requires.
   */
  private List<ObjectNode> deletesOfAbsent(List<JsonNode> keys) {
    List<ObjectNode> deletes = new ArrayList<>();
    for (int read = 0; read < keys.size(); )
      for (ObjectNode result : batches.send("get", keys.subList(read, keys.size()))) {
        read++;
        if (result.path("status").asInt() != HttpStatus.SC_NOT_FOUND) changed++;
        else if (result.has("context")) deletes.add(deleteOf(result));
        else deleted++;
      }
    return deletes;
  }

  private boolean hasEnded(ObjectNode result, boolean mayRepeat) {
    int status = result.path("status").asInt();
    if (status == HttpStatus.SC_SERVICE_UNAVAILABLE && mayRepeat) return false;
    if (status == HttpStatus.SC_NO_CONTENT || status == HttpStatus.SC_NOT_FOUND) deleted++;
    else
      throw StoppedException.of(
          "The key " + new Excerpt(result.path("key").asText()) + " cannot be deleted",
          new NodeResponse(status, result, ""));
    return true;
  }
}
