package io.gramme.service;

import io.gramme.liveness.FormatVersions;
import io.gramme.liveness.NodeDescriptor;
import io.gramme.model.Feature;
import io.gramme.model.NodeId;
import io.gramme.tls.TlsReport;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The description of a node for other nodes.
 *
 * @param descriptor id, capacity, zone and addresses of the node
 * @param ringEpoch epoch of its ring, 0 for none
 * @param formats versions of its messages and files
 */
public record Introduction(NodeDescriptor descriptor, long ringEpoch, FormatVersions formats) {

  private static final String WIRE = "wire";
  private static final String DISK = "disk";

  /** Limits of the features of a node, because the journals of all nodes store them. */
  private static final Pattern FEATURE = Pattern.compile("[a-z0-9_]{1,32}");

  private static final int MAX_FEATURES = 64;

  /** The JSON tree of the introduction. */
  public SortedMap<String, Object> tree() {
    SortedMap<String, Object> tree = new TreeMap<>(treeOf(descriptor));
    tree.put("ring_epoch", ringEpoch);
    SortedMap<String, Object> numbers = new TreeMap<>();
    numbers.put(WIRE, formats.wire());
    numbers.put(DISK, formats.disk());
    formats.features().forEach(feature -> numbers.put(feature, 1));
    tree.put("formats", numbers);
    return tree;
  }

  /** The JSON tree of a descriptor. */
  public static SortedMap<String, Object> treeOf(NodeDescriptor descriptor) {
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("id", descriptor.id().value());
    tree.put("capacity", descriptor.capacity());
    tree.put("zone", descriptor.zone());
    tree.put("http", descriptor.http());
    tree.put("directory", descriptor.directoryId());
    tree.put("start_count", descriptor.startCount());
    return tree;
  }

  /** Parses the result of {@link #tree}; empty for any other tree. */
  public static Optional<Introduction> read(Map<?, ?> tree) {
    if (!(tree.get("ring_epoch") instanceof Number epoch)) return Optional.empty();
    return readDescriptor(tree)
        .map(descriptor -> new Introduction(descriptor, epoch.longValue(), readFormats(tree)));
  }

  /**
   * Parses the result of {@link #treeOf}; empty for any other tree. The check is strict because the
   * journals and logs of all nodes store the descriptor.
   */
  public static Optional<NodeDescriptor> readDescriptor(Map<?, ?> tree) {
    if (tree.get("id") instanceof String id
        && NodeId.isValid(id)
        && tree.get("capacity") instanceof Integer capacity
        && tree.get("zone") instanceof String zone
        && tree.get("http") instanceof String http
        && isPrintable(http)
        && tree.get("directory") instanceof String directory
        && isPrintable(directory)
        && (tree.get("start_count") instanceof Integer
            || tree.get("start_count") instanceof Long)) {
      long starts = ((Number) tree.get("start_count")).longValue();
      try {
        return Optional.of(
            new NodeDescriptor(new NodeId(id), capacity, zone, http, directory, starts));
      } catch (IllegalArgumentException e) {
        return Optional.empty();
      }
    }
    return Optional.empty();
  }

  private static boolean isPrintable(String text) {
    return text.chars().allMatch(c -> c > ' ' && c < 0x7f);
  }

  /**
   * Parses the format versions of a node; 0, which is not a valid version, for a missing one.
   *
   * @param tree of the whole introduction
   */
  public static FormatVersions readFormats(Map<?, ?> tree) {
    if (tree.get("formats") instanceof Map<?, ?> formats
        && formats.get(WIRE) instanceof Number wire
        && formats.get(DISK) instanceof Number disk)
      return new FormatVersions(wire.intValue(), disk.intValue(), features(tree, formats));
    return new FormatVersions(0, 0);
  }

  private static Set<String> features(Map<?, ?> tree, Map<?, ?> formats) {
    Set<String> features =
        formats.entrySet().stream()
            .filter(each -> each.getValue() instanceof Number format && format.intValue() > 0)
            .map(each -> String.valueOf(each.getKey()))
            .filter(name -> !name.equals(WIRE) && !name.equals(DISK))
            .filter(FEATURE.asMatchPredicate())
            .sorted()
            .limit(MAX_FEATURES)
            .collect(Collectors.toCollection(HashSet::new));
    if (tree.containsKey(TlsReport.FIELD)) features.add(Feature.TLS.text());
    return features;
  }
}
