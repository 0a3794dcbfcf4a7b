package io.gramme.core.merkle;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;

/**
 * The position of a node in a tree.
 *
 * @param level the level, 0 for the root
 * @param index the position in the level, from 0, left to right
 */
public record TreeNode(int level, int index) {

  public static final TreeNode ROOT = new TreeNode(0, 0);

  public TreeNode {
    if (level < 0 || index < 0) throw new IllegalArgumentException(level + "/" + index);
  }

  /** The n-th child, in a tree of the given shape. */
  public TreeNode child(int n, TreeShape shape) {
    return new TreeNode(level + 1, index * shape.width() + n);
  }

  /** Writes the bytes that replicas exchange. */
  public void writeTo(ByteWriter out) {
    out.writeVarLong(level).writeVarLong(index);
  }

  /** Reads what {@link #writeTo} wrote. */
  public static TreeNode readFrom(ByteReader in) {
    return new TreeNode(in.readVarInt(), in.readVarInt());
  }
}
