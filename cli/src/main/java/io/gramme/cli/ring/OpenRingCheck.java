package io.gramme.cli.ring;

import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.config.Exposure;
import io.gramme.core.model.Host;
import io.gramme.documents.overview.ClusterOverview;
import io.gramme.documents.overview.MemberOverview;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a node of 0.6.0 that would refuse to start after its upgrade, because its ring is open. */
record OpenRingCheck(NodeSession session, ClusterOverview overview) {

  Optional<String> reasonAgainstStop() throws NodeUnreachableException {
    if (!isOfRelease() || !isOnNetwork()) return Optional.empty();
    NodeResponse levels = session.get("/admin/security");
    if (!levels.isDone())
      return Optional.of(overview.asked() + " has not shown whether its ring is open.");
    if (levels.tree().path("access").asText().equals("enforce")) return Optional.empty();
    return Optional.of(
        "This ring serves other machines without a user. The new version starts in such a ring only"
            + " with the variable GRAMME_OPEN=true, or the setting gramme.open = true. Give one of"
            + " them to each node, and add --open to this check.");
  }

  private boolean isOfRelease() {
    return overview.members().stream()
        .filter(member -> member.id().equals(overview.asked()))
        .anyMatch(member -> member.version().orElse("").startsWith("0.6."));
  }

  private boolean isOnNetwork() {
    return Stream.concat(
            Stream.of(session.node()), overview.members().stream().map(MemberOverview::http))
        .filter(address -> !address.isEmpty())
        .map(address -> new Host(address.substring(0, address.lastIndexOf(':'))))
        .anyMatch(host -> !Exposure.isLoopback(host));
  }
}
