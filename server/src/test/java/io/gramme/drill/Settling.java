package io.gramme.drill;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Waits until a ring has settled by itself. */
record Settling(World world, Ring ring) {

  /** These warnings describe the speed of the machine, which runs several rings at once. */
  private static final Set<String> OF_SPEED = Set.of("member_late", "requests_slow");

  /** This one lasts for 15 s after the requests that a stopped member has made fail. */
  private static final String OF_PAST_REQUESTS = "requests_failing";

  /** Waits until the running members agree on who runs; if all do, until the status is good. */
  void await() {
    Waiting.until(() -> {
      ring.running().forEach(this::checkMembers);
      if (!ring.isWhole()) return;
      ring.running().forEach(this::checkCaughtUp);
      checkOneIdentity();
      checkStatus();
    });
  }

  private void checkMembers(String id) {
    Map<String, String> seen = new TreeMap<>();
    for (JsonNode member : Response.document(ring.host(id), "/admin/members"))
      seen.put(
          member.path("id").asText(),
          member.path("reachable").asBoolean() ? member.path("http").asText() : "stopped");
    Map<String, String> expected = new TreeMap<>();
    ring.members.forEach((member, host) -> expected.put(member, host.address()));
    ring.stopped().ifPresent(member -> expected.put(member, "stopped"));
    Fault.require(
        seen.equals(expected), "%s of %s has the members %s, not %s", id, ring, seen, expected);
  }

  private void checkCaughtUp(String id) {
    Response.document(ring.host(id), "/health/settled");
    JsonNode hints = Response.document(ring.host(id), "/admin/hints");
    Fault.require(
        hints.path("hints").asLong() == 0 && hints.path("partitions_pending_repair").isEmpty(),
        "%s of %s has hints: %s",
        id,
        ring,
        hints);
    boolean isSettled = Response.document(ring.host(id), "/admin/ring").path("settled").asBoolean();
    Fault.require(isSettled, "%s of %s still has transfers", id, ring);
  }

  /** A restored ring has its final identity when all its members have met. */
  private void checkOneIdentity() {
    Set<String> identities = new TreeSet<>();
    for (String id : ring.running()) {
      JsonNode self = Response.document(ring.host(id), "/internal/self");
      String founders = self.path("ring_founders").asText();
      Fault.require(!founders.endsWith("ffffffffffffffff"), "%s of %s stays open", id, ring);
      identities.add(self.path("ring_id").asText());
    }
    Fault.require(identities.size() == 1, "%s has the identities %s", ring, identities);
  }

  /** Requires a status without warnings, apart from those of possible losses, which it notes. */
  void checkStatus() {
    Outcome status = world.commands.at(ring).look("status --cluster --json");
    if (status.isDone()) return;
    JsonNode problems = Response.parse(status.out()).path("problems");
    Fault.require(!problems.isEmpty(), "%s", status);
    for (JsonNode problem : problems)
      Fault.require(
          problem.path("severity").asText().equals("info") || isExpected(problem),
          "the status of %s has the problem %s: %s %s",
          ring,
          problem.path("kind").asText(),
          problem.path("text").asText(),
          problem.path("effect").asText());
  }

  private boolean isExpected(JsonNode problem) {
    String kind = problem.path("kind").asText();
    return OF_SPEED.contains(kind)
        || kind.equals(OF_PAST_REQUESTS)
        || kind.equals("backup_failed") && ring.hasFailedBackup
        || new LossWarnings(world, ring).accepts(problem);
  }
}
