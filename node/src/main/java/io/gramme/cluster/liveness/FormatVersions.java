package io.gramme.cluster.liveness;

import com.google.common.collect.Sets;
import io.gramme.core.model.Feature;
import io.gramme.core.model.NodeId;
import io.gramme.documents.NodeSelf;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The formats that a node uses, and the features that it supports. Nodes reject peers whose
 * messages they could misread.
 *
 * @param wire the format of messages between nodes
 * @param features the names of the features, also those that only other versions check
 */
public record FormatVersions(int wire, Set<String> features) {

  /** A node of 0.6.0 reports a lower format until its ring uses certain features, and reads all. */
  private static final int FIRST_FORMAT = 1;

  private static final int FORMAT = 6;

  /** The oldest version of a peer. */
  private static final String LAST_RELEASE = "0.6.0";

  /** The first release reports no version. */
  private static final Pattern BEFORE_LAST_RELEASE = Pattern.compile("|0\\.[0-5]\\..*");

  /**
   * The names that the last release checks. It rejects a peer that lacks one, or sends it messages
   * that this version cannot read.
   */
  private static final List<String> CHECKED_BY_LAST_RELEASE =
      List.of(
          "access",
          "any_coordinator",
          "arbiter",
          "batches",
          "changes",
          "consistent",
          "counters",
          "datatypes",
          "descending",
          "expiring_states",
          "field_indexes",
          "identities",
          "indexes",
          "patch",
          "put_once",
          "quorum_lists",
          "ranges",
          "redis",
          "ring_identity",
          "shared_scans",
          "single_indexes",
          "sorted_sets");

  /** The formats of this version in a ring that the last release can share. */
  public static final FormatVersions OURS = new FormatVersions(FORMAT - 1, ourFeatures());

  private static final String WIRE = "wire";
  private static final String DISK = "disk";

  /** Limits of the features of a node, because the journals of all nodes store them. */
  private static final Pattern FEATURE = Pattern.compile("[a-z0-9_]{1,32}");

  private static final int MAX_FEATURES = 64;

  public FormatVersions {
    features = Set.copyOf(features);
  }

  /** The formats that another node has sent. Missing ones are 0, which is not a valid format. */
  public static FormatVersions of(NodeSelf peer) {
    Map<String, Integer> numbers = new TreeMap<>();
    peer.formats()
        .forEach((name, value) -> {
          if (value instanceof Number number) numbers.put(name, number.intValue());
        });
    if (!numbers.containsKey(WIRE)) return new FormatVersions(0, Set.of());
    Set<String> features =
        numbers.keySet().stream()
            .filter(name -> numbers.get(name) > 0 && !name.equals(WIRE) && !name.equals(DISK))
            .filter(FEATURE.asMatchPredicate())
            .limit(MAX_FEATURES)
            .collect(Collectors.toCollection(HashSet::new));
    if (peer.tls().isPresent()) features.add(Feature.TLS.text());
    return new FormatVersions(numbers.get(WIRE), features);
  }

  /** The formats as {@link NodeSelf} contains them. Messages and disks share one number. */
  public Map<String, Object> document() {
    Map<String, Object> numbers = new TreeMap<>(Map.of(WIRE, wire, DISK, wire));
    features.forEach(feature -> numbers.put(feature, 1));
    return numbers;
  }

  /** These formats after the switch to format 6. The last release rejects such a peer. */
  public FormatVersions inLatestFormat() {
    return new FormatVersions(FORMAT, features);
  }

  public boolean isLatest() {
    return wire == FORMAT;
  }

  public FormatVersions without(Feature feature) {
    return new FormatVersions(wire, Sets.difference(features, Set.of(feature.text())));
  }

  /** {@link NodeSelf#tls} reports TLS. */
  private static Set<String> ourFeatures() {
    Set<String> names = new HashSet<>(CHECKED_BY_LAST_RELEASE);
    for (Feature feature : Feature.values()) if (feature != Feature.TLS) names.add(feature.text());
    return names;
  }

  /**
   * The reason to reject a peer with these formats; empty if there is none.
   *
   * @param version of its program. Version 0.5.0 has the formats and features of 0.6.0
   * @param writesFormat6 whether the node that asks does
   */
  public Optional<String> refusal(NodeId peer, String version, boolean writesFormat6) {
    if (wire < FIRST_FORMAT || wire > FORMAT)
      return Optional.of(
          "node %s has wire format %d, but this version supports only formats %d to %d: upgrade the older node"
              .formatted(peer, wire, FIRST_FORMAT, FORMAT));
    if (writesFormat6 && version.startsWith("0.6."))
      return Optional.of(
          "node %s has version %s, which cannot read format %d of this ring: upgrade it to 0.7.0 or later"
              .formatted(peer, version, FORMAT));
    if (!BEFORE_LAST_RELEASE.matcher(version).matches()) return Optional.empty();
    return Optional.of(
        "node %s has version %s, but this node needs peers of %s or later: stop all nodes, upgrade them, and start them with --no-wait"
            .formatted(peer, version.isEmpty() ? "0.1" : version, LAST_RELEASE));
  }
}
