package io.gramme.drill;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;

/** The warnings of losses in the status. Each needs a possible loss, and excuses what it names. */
record LossWarnings(World world, Ring ring) {

  private static final String OF_DEFAULT_BUCKETS = "buckets with default quorums";

  /** Notes a problem of the status if it warns of a possible loss. */
  boolean accepts(JsonNode problem) {
    String member = problem.path("members").path(0).asText();
    if (!ring.losses.replaced().contains(member)) return false;
    return switch (problem.path("kind").asText()) {
      case "keys_lost" -> acceptsLostKeys(problem, member);
      case "outdated_data_kept" -> acceptsReturns(problem);
      default -> false;
    };
  }

  /** A bucket cannot lose keys if it has more replicas than there are replaced disks. */
  private boolean acceptsLostKeys(JsonNode problem, String member) {
    String effect = problem.path("effect").asText();
    List<Bucket> named = ring.model.buckets().stream().filter(it -> names(effect, it)).toList();
    int disks = ring.losses.replaced().size();
    if (named.isEmpty() || named.stream().anyMatch(it -> ring.model.replicas(it) > disks))
      return false;
    List<Key> keys =
        ring.keysOf(member).stream().filter(it -> named.contains(it.bucket())).toList();
    if (ring.losses.onWarningOfLoss(keys)) note(problem);
    return true;
  }

  private boolean names(String text, Bucket bucket) {
    return text.contains(bucket.inWarnings())
        || text.contains(OF_DEFAULT_BUCKETS) && ring.model.has(bucket, "n_val", "3");
  }

  private boolean acceptsReturns(JsonNode problem) {
    if (!ring.losses.mayKeepOutdatedData()) return false;
    if (ring.losses.onWarningOfReturns()) note(problem);
    return true;
  }

  private void note(JsonNode problem) {
    world.transcript.add(
        "the status warns: %s %s", problem.path("text").asText(), problem.path("effect").asText());
  }

  /**
   * Deletes the files of the warnings, as the status tells the operator. No loss is possible then.
   */
  void end() {
    Set<String> replaced = ring.losses.replaced();
    for (String id : replaced)
      for (String file : List.of("lost-data", "kept-outdated-data"))
        Folders.deleteFile(ring.members.get(id).data().resolve(file));
    ring.losses.clear();
    if (!replaced.isEmpty()) new Settling(world, ring).await();
  }
}
