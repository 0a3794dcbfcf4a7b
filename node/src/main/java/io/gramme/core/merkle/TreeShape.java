package io.gramme.core.merkle;

/**
 * The shape of a hash tree. It is permanent and equal on all replicas, so that their trees can be
 * compared.
 *
 * @param width the number of children per inner node, a power of two from 2 to 256
 * @param depth the number of levels below the root, at least 1, with at most 2^20 leaves
 */
public record TreeShape(int width, int depth) {

  /** 1,024 leaves in two levels: 8 KiB, and two message exchanges to find the differing leaves. */
  public static final TreeShape DEFAULT = new TreeShape(32, 2);

  private static final int MAX_LEAF_BITS = 20;

  public TreeShape {
    if (width < 2 || width > 256 || Integer.bitCount(width) != 1)
      throw new IllegalArgumentException("a width of " + width);
    if (depth < 1
        || depth > MAX_LEAF_BITS
        || depth * Integer.numberOfTrailingZeros(width) > MAX_LEAF_BITS)
      throw new IllegalArgumentException("a depth of " + depth + " with a width of " + width);
  }

  public int leaves() {
    return nodesAt(depth);
  }

  /** The number of nodes at a level; level 0 is the root, level {@link #depth} the leaves. */
  public int nodesAt(int level) {
    return 1 << level * Integer.numberOfTrailingZeros(width);
  }

  /** The leaf of a key, by the upper bits of its hash. */
  public int leafOf(long keyHash) {
    return (int) (keyHash >>> Long.SIZE - depth * Integer.numberOfTrailingZeros(width));
  }

  /** The lowest hash of a leaf, as an unsigned number. A leaf is a range of hashes. */
  public long minHashOf(int leaf) {
    return (long) leaf << Long.SIZE - depth * Integer.numberOfTrailingZeros(width);
  }
}
