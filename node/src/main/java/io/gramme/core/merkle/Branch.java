package io.gramme.core.merkle;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An inner node with the hashes of its children, which two replicas exchange to find differences.
 *
 * @param node the inner node
 * @param childHashes the hashes of its children, left to right
 */
public record Branch(TreeNode node, List<Long> childHashes) {

  public Branch {
    childHashes = List.copyOf(childHashes);
  }

  /**
   * The children with different hashes.
   *
   * @throws IllegalArgumentException if the branches have different nodes or shapes
   */
  public List<TreeNode> differences(Branch theirs, TreeShape shape) {
    if (!node.equals(theirs.node)
        || childHashes.size() != shape.width()
        || theirs.childHashes.size() != shape.width())
      throw new IllegalArgumentException(node + " and " + theirs.node + " cannot be compared");
    return IntStream.range(0, shape.width())
        .filter(n -> !childHashes.get(n).equals(theirs.childHashes.get(n)))
        .mapToObj(n -> node.child(n, shape))
        .toList();
  }

  /** Writes the bytes that replicas exchange. */
  public void writeTo(ByteWriter out) {
    node.writeTo(out);
    out.writeList(childHashes, out::writeLong);
  }

  /** Reads what {@link #writeTo} wrote. */
  public static Branch readFrom(ByteReader in) {
    return new Branch(TreeNode.readFrom(in), in.readList(ByteReader::readLong));
  }
}
