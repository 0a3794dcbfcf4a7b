package io.gramme.cluster.liveness;

import io.gramme.core.model.Feature;
import io.gramme.core.model.NodeId;
import io.gramme.documents.NodeSelf;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The formats that a node uses, and the features that it supports. Nodes reject peers with an
 * unsupported wire format instead of misreading messages. The formats rise when the ring begins to
 * use a {@link Feature} with a higher one.
 *
 * @param wire the format of messages between nodes
 * @param disk the format of the data directory, for operators only
 * @param features the names of the features, also those that only later versions have
 */
public record FormatVersions(int wire, int disk, Set<String> features) {

  /** The formats of this version in a ring that every version can join. */
  public static final FormatVersions OURS = ours(Feature.FIRST_FORMAT);

  private static final String WIRE = "wire";
  private static final String DISK = "disk";

  /** Limits of the features of a node, because the journals of all nodes store them. */
  private static final Pattern FEATURE = Pattern.compile("[a-z0-9_]{1,32}");

  private static final int MAX_FEATURES = 64;

  public FormatVersions {
    features = Set.copyOf(features);
  }

  /** The formats of a node without features. */
  public FormatVersions(int wire, int disk) {
    this(wire, disk, Set.of());
  }

  /** The formats that another node has sent. Missing ones are 0, which is not a valid format. */
  public static FormatVersions of(NodeSelf peer) {
    Map<String, Integer> numbers = new TreeMap<>();
    peer.formats()
        .forEach(
            (name, value) -> {
              if (value instanceof Number number) numbers.put(name, number.intValue());
            });
    if (!numbers.containsKey(WIRE) || !numbers.containsKey(DISK)) return new FormatVersions(0, 0);
    Set<String> features =
        numbers.keySet().stream()
            .filter(name -> numbers.get(name) > 0 && !name.equals(WIRE) && !name.equals(DISK))
            .filter(FEATURE.asMatchPredicate())
            .limit(MAX_FEATURES)
            .collect(Collectors.toCollection(HashSet::new));
    if (peer.tls().isPresent()) features.add(Feature.TLS.text());
    return new FormatVersions(numbers.get(WIRE), numbers.get(DISK), features);
  }

  /** The formats as {@link NodeSelf} contains them. */
  public Map<String, Object> document() {
    Map<String, Object> numbers = new TreeMap<>(Map.of(WIRE, wire, DISK, disk));
    features.forEach(feature -> numbers.put(feature, 1));
    return numbers;
  }

  /** The formats of this version in a ring whose features need this format. */
  public static FormatVersions ours(int format) {
    return new FormatVersions(
        format,
        format,
        Arrays.stream(Feature.values())
            .filter(feature -> feature != Feature.TLS && feature != Feature.REAP_MARKS)
            .map(Feature::text)
            .collect(Collectors.toSet()));
  }

  public boolean supports(Feature feature) {
    return features.contains(feature.text());
  }

  /** Whether a node with these formats rejects peers without the feature. */
  public boolean requires(Feature feature) {
    return feature.format() > Feature.FIRST_FORMAT && feature.format() <= wire;
  }

  /**
   * The reason why a node rejects a peer with these formats; empty if it accepts the peer.
   *
   * @param ours the formats of the node that decides
   */
  public Optional<String> refusal(NodeId peer, FormatVersions ours) {
    if (wire < Feature.FIRST_FORMAT || wire > Feature.LATEST_FORMAT)
      return Optional.of(
          "node %s has wire format %d, but this version supports only formats %d to %d: upgrade the older node"
              .formatted(peer, wire, Feature.FIRST_FORMAT, Feature.LATEST_FORMAT));
    return Arrays.stream(Feature.values())
        .filter(feature -> ours.requires(feature) && !supports(feature))
        .findFirst()
        .map(
            feature ->
                "node %s has an earlier version, which cannot read the %s: upgrade it"
                    .formatted(peer, feature.description()));
  }
}
