package io.gramme.service.overview.findings;

import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import io.gramme.documents.overview.UnusedSetting;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the members whose configured zone or capacity differs from the ring's. One problem names
 * all of them, so that one commit repairs it and the data moves once.
 */
record SettingFindings(ClusterState cluster) {

  private record Difference(String member, UnusedSetting setting) {

    String change() {
      return setting.name() + " " + member + " " + setting.value();
    }

    @Override
    public String toString() {
      String inRing = setting.inRing().isEmpty() ? "none" : setting.inRing();
      return "%s (%s, in the ring %s)".formatted(member, setting.value(), inRing);
    }
  }

  List<Problem> problems() {
    return Stream.of(
            problem(
                UnusedSetting.ZONE,
                Severity.WARNING,
                "The ring places replicas by its own zones, so the loss of one real zone can affect"
                    + " several replicas of a key."),
            problem(
                UnusedSetting.CAPACITY,
                Severity.INFO,
                Findings.NO_EFFECT + ". The share of the data follows the capacity in the ring."))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Problem> problem(String name, Severity severity, String effect) {
    List<Difference> all =
        cluster.members().stream()
            .flatMap(member ->
                member.report().unusedSettings().stream()
                    .filter(setting -> setting.name().equals(name))
                    .map(setting -> new Difference(member.id(), setting)))
            .toList();
    if (all.isEmpty()) return Optional.empty();
    return Optional.of(
        new Problem(
            severity,
            name + "_differs",
            all.stream().map(Difference::member).toList(),
            0,
            "The ring does not use gramme.node.%s of %s."
                .formatted(name, new Names(all.stream().map(Difference::toString).toList())),
            effect,
            "If the ring is right, correct or remove the setting, and restart the node. Otherwise"
                + " change the ring, which can move data:",
            cluster.commandFor(all.stream().map(Difference::change).toList())));
  }
}
