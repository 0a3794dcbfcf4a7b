package io.gramme.core.merkle;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A hash tree of fixed shape that each write updates (Merkle 1987; Dynamo §4.7).
 *
 * <p>The hash of a leaf is the XOR of its entries' digests, so an entry can be added or removed
 * without the others. The hash of an inner node is the XOR of its children, each hashed with its
 * position (Bellare and Micciancio 1997). A change therefore costs one step per level.
 *
 * <p>Equal contents have equal roots. Different contents have different roots, except for
 * collisions of 64 bits. Not thread-safe.
 */
public final class HashTree {

  private static final int FORMAT = 1;

  private final TreeShape shape;
  private final long[][] levels;

  private HashTree(TreeShape shape) {
    this.shape = shape;
    this.levels = new long[shape.depth() + 1][];
    for (int level = 0; level <= shape.depth(); level++) {
      levels[level] = new long[shape.nodesAt(level)];
    }
  }

  /** The tree of an empty partition. All its hashes are 0. */
  public static HashTree empty(TreeShape shape) {
    return new HashTree(shape);
  }

  /**
   * Replaces the contribution of a key to its leaf. Either digest may be {@link
   * EntryDigest#ABSENT}.
   *
   * @param keyHash the hash of the key, which selects the leaf
   * @param oldDigest the previous digest
   * @param newDigest the new digest
   * @return the index of the leaf
   */
  public int replace(long keyHash, long oldDigest, long newDigest) {
    int leaf = shape.leafOf(keyHash);
    flip(leaf, oldDigest ^ newDigest);
    return leaf;
  }

  /** Sets the hash of a leaf. */
  public void setLeaf(int leaf, long hash) {
    flip(leaf, levels[shape.depth()][leaf] ^ hash);
  }

  public TreeShape shape() {
    return shape;
  }

  public long root() {
    return levels[0][0];
  }

  /**
   * The hash of a node.
   *
   * @throws IndexOutOfBoundsException if the shape has no such node
   */
  public long hash(TreeNode node) {
    return levels[node.level()][node.index()];
  }

  /**
   * An inner node with the hashes of its children.
   *
   * @throws IndexOutOfBoundsException if the shape has no such inner node
   */
  public Branch branch(TreeNode node) {
    long[] children = levels[node.level() + 1];
    return new Branch(
        node,
        IntStream.range(0, shape.width())
            .mapToObj(n -> children[node.index() * shape.width() + n])
            .toList());
  }

  /** The leaves in which two trees differ, found from the root down, like between two replicas. */
  public List<TreeNode> differences(HashTree other) {
    if (!shape.equals(other.shape))
      throw new IllegalArgumentException(shape + " and " + other.shape + " cannot be compared");
    List<TreeNode> differing = root() == other.root() ? List.of() : List.of(TreeNode.ROOT);
    for (int level = 0; level < shape.depth(); level++) {
      List<TreeNode> next = new ArrayList<>();
      for (TreeNode node : differing) {
        next.addAll(branch(node).differences(other.branch(node), shape));
      }
      differing = next;
    }
    return differing;
  }

  /** The leaves as bytes: format number, shape, and eight bytes per leaf. */
  public byte[] toBytes() {
    ByteWriter out = ByteWriter.growing(16 + 8 * shape.leaves());
    out.writeByte(FORMAT).writeVarLong(shape.width()).writeVarLong(shape.depth());
    for (long leaf : levels[shape.depth()]) out.writeLong(leaf);
    return out.toByteArray();
  }

  /**
   * Reads a tree that {@link #toBytes} wrote.
   *
   * @throws MalformedBytesException if the bytes have another format
   */
  public static HashTree fromBytes(byte[] bytes) {
    ByteReader in = ByteReader.of(bytes);
    int format = in.readByte();
    if (format != FORMAT) throw new MalformedBytesException("a tree of format " + format);
    TreeShape shape = readShape(in);
    if (bytes.length < (long) Long.BYTES * shape.leaves())
      throw new MalformedBytesException(shape + " in " + bytes.length + " bytes");
    HashTree tree = new HashTree(shape);
    for (int leaf = 0; leaf < tree.shape.leaves(); leaf++) tree.setLeaf(leaf, in.readLong());
    in.expectEnd();
    return tree;
  }

  private static TreeShape readShape(ByteReader in) {
    try {
      return new TreeShape(Math.toIntExact(in.readVarLong()), Math.toIntExact(in.readVarLong()));
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new MalformedBytesException("a tree with " + e.getMessage());
    }
  }

  private void flip(int leaf, long bits) {
    long change = bits;
    int index = leaf;
    for (int level = shape.depth(); change != 0 && level >= 0; level--) {
      long before = levels[level][index];
      long after = before ^ change;
      levels[level][index] = after;
      change = contribution(index, before) ^ contribution(index, after);
      index /= shape.width();
    }
  }

  /**
   * The contribution of a child to its parent: 0 if it is empty, else its hash mixed with its
   * position.
   */
  private static long contribution(int index, long hash) {
    return hash == 0 ? 0 : mix(hash ^ mix(index + 1L));
  }

  /** The finalizer of SplitMix64 (Steele et al. 2014). */
  private static long mix(long bits) {
    long mixed = (bits ^ bits >>> 30) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ mixed >>> 27) * 0x94d049bb133111ebL;
    return mixed ^ mixed >>> 31;
  }
}
