package io.gramme.service;

import io.gramme.liveness.FormatVersions;
import io.gramme.liveness.NodeDescriptor;
import io.gramme.model.NodeId;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The description of a node for other nodes.
 *
 * @param descriptor id, capacity, zone and addresses of the node
 * @param ringEpoch epoch of its ring, 0 for none
 * @param formats versions of its messages and files
 */
public record Introduction(NodeDescriptor descriptor, long ringEpoch, FormatVersions formats) {

  /** The JSON tree of the introduction. */
  public SortedMap<String, Object> tree() {
    SortedMap<String, Object> tree = new TreeMap<>(treeOf(descriptor));
    tree.put("ring_epoch", ringEpoch);
    SortedMap<String, Object> numbers = new TreeMap<>();
    numbers.put("wire", formats.wire());
    numbers.put("disk", formats.disk());
    numbers.put("access", formats.access());
    numbers.put("datatypes", formats.dataTypes());
    numbers.put("batches", formats.batches());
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
        && formats.get("wire") instanceof Number wire
        && formats.get("disk") instanceof Number disk)
      return new FormatVersions(
          wire.intValue(),
          disk.intValue(),
          optional(formats, "access"),
          optional(formats, "datatypes"),
          optional(formats, "batches"));
    return new FormatVersions(0, 0);
  }

  private static int optional(Map<?, ?> formats, String name) {
    return formats.get(name) instanceof Number number ? number.intValue() : 0;
  }
}
