package io.gramme.soak;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The wait until all members report that no repair or transfer is left, and that all replicas vote.
 * Only then may the next disk be lost.
 */
record Healing(Nodes nodes, List<Integer> members) {

  /** A statement about the response to {@code path} that holds on a healed ring. */
  private record Condition(String path, String failure, Predicate<JsonNode> test) {}

  void await() throws InterruptedException {
    Deadline.await("the ring did not heal", this::obstacle);
  }

  private List<Condition> conditions() {
    return List.of(
        new Condition("/admin/ring", "has transfers", ring -> ring.path("settled").asBoolean()),
        new Condition("/admin/members", "does not reach exactly the members", this::reachesAll),
        new Condition("/admin/anti-entropy", "has unverified replicas", Healing::isVerified),
        new Condition("/admin/hints", "has hints or range repairs", Healing::isDelivered),
        new Condition("/health/ready", "is not ready", any -> true),
        new Condition("/admin/overview", "has replicas that do not vote", Healing::isEnrolled));
  }

  private Optional<String> obstacle() throws InterruptedException {
    for (Condition condition : conditions()) {
      for (int member : members) {
        Response response = nodes.get(member, condition.path());
        if (!response.isSuccess() || !condition.test().test(response.json()))
          return Optional.of(Nodes.id(member) + " " + condition.failure() + ": " + response);
      }
    }
    return Optional.empty();
  }

  private boolean reachesAll(JsonNode listed) {
    Set<String> reached = new TreeSet<>();
    for (JsonNode member : listed)
      if (member.path("reachable").asBoolean()) reached.add(member.path("id").asText());
    return listed.size() == members.size()
        && reached.containsAll(members.stream().map(Nodes::id).toList());
  }

  private static boolean isVerified(JsonNode antiEntropy) {
    return antiEntropy.required("partitions_unverified").isEmpty()
        && antiEntropy.required("pending_repair_starts").isEmpty();
  }

  private static boolean isEnrolled(JsonNode overview) {
    return overview.at("/ring/missing_votes").asInt(-1) == 0;
  }

  private static boolean isDelivered(JsonNode hints) {
    for (JsonNode target : hints.required("targets"))
      if (target.required("hints").asLong() > 0) return false;
    for (JsonNode partitions : hints.required("partitions_pending_repair"))
      if (!partitions.isEmpty()) return false;
    return true;
  }
}
