package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.records.RingRanges;
import io.gramme.cli.session.FailoverSession;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.ObjectPath;
import io.gramme.cli.session.Retries;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.ProgressMeter;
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

  private final BatchRequests batches;
  private final RingRanges ranges;
  private final Console console;

  /** Without the keys of ranges. */
  private long deleted;

  private long changed;

  Emptying(FailoverSession ring, ObjectPath bucket, Console console) {
    this.batches = new BatchRequests(ring, bucket, "?encoded=true&pr=quorum");
    this.ranges = new RingRanges(ring::sendOnce, bucket);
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
   * @throws StoppedException unless every listed key is deleted
   */
  long run(QueryResults keys, LongSupplier count) {
    ProgressMeter meter = console.meter();
    long total = 0;
    try {
      total = count.getAsLong();
      while (total > 0 && keys.hasNext()) {
        meter.show("deleting", deleted, total, "keys");
        delete(
            keys.nextValues(Long.MAX_VALUE).stream()
                .map(
                    it ->
                        it.retain("key", "context")
                            .put("delete", true)
                            .put("if_not_modified", it.path("context").asText()))
                .toList());
      }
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

  private void delete(List<ObjectNode> page) {
    List<ObjectNode> left = page;
    List<JsonNode> differing = new ArrayList<>();
    for (int failures = 0; !left.isEmpty(); ) {
      List<ObjectNode> results = batches.send("write", left);
      List<ObjectNode> again = new ArrayList<>();
      for (int i = 0; i < results.size(); i++) {
        if (results.get(i).path("status").asInt() == HttpStatus.SC_PRECONDITION_FAILED)
          differing.add(left.get(i).get("key"));
        else if (!hasEnded(results.get(i), failures + 1 < Retries.LONG.attempts()))
          again.add(left.get(i));
      }
      if (!again.isEmpty()) console.pause(Retries.LONG.pauseAfter(++failures));
      again.addAll(left.subList(results.size(), left.size()));
      left = again;
    }
    count(differing);
  }

  /** A key also fails its condition after a delete, such as an earlier attempt of this one. */
  private void count(List<JsonNode> differing) {
    for (int read = 0; read < differing.size(); )
      for (ObjectNode result : batches.send("get", differing.subList(read, differing.size()))) {
        read++;
        if (result.path("status").asInt() == HttpStatus.SC_NOT_FOUND) deleted++;
        else changed++;
      }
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
