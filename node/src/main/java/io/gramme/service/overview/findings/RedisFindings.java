package io.gramme.service.overview.findings;

import com.google.common.base.Joiner;
import io.gramme.core.model.PrintableText;
import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the refusals of the Redis port. An application may not notice them. */
record RedisFindings(ClusterState cluster) {
  Optional<Problem> problem() {
    List<MemberState> members =
        cluster.members().stream().filter(it -> !it.report().redisRefusals().isEmpty()).toList();
    if (members.isEmpty()) return Optional.empty();
    Map<String, Long> byReason = new TreeMap<>();
    for (MemberState member : members)
      member
          .report()
          .redisRefusals()
          .forEach((reason, count) -> byReason.merge(PrintableText.of(reason), count, Long::sum));
    List<String> ids = members.stream().map(MemberState::id).toList();
    Count all = new Count(byReason.values().stream().mapToLong(it -> it).sum(), "Redis command");
    return Optional.of(
        new Problem(
            Severity.INFO,
            "redis_refusals",
            ids,
            0,
            Names.first(ids)
                + " refused "
                + all
                + " in the last hour ("
                + Joiner.on(", ").withKeyValueSeparator(": ").join(byReason)
                + ").",
            "A library can hide such an error, so that its limit, lock or cache has no effect.",
            "The log names the commands after \"Redis command refused\". Choose a library that works"
                + " (docs/use/redis.md). Check that the counts stop growing:",
            cluster.commandLine().command("status --cluster")));
  }
}
