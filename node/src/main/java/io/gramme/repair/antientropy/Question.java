package io.gramme.repair.antientropy;

import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.merkle.Branch;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.merkle.TreeNode;
import io.gramme.core.merkle.TreeShape;
import io.gramme.core.model.Key;
import io.gramme.replica.vnode.protocol.TreeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** A question of a session to a replica, independent of the messages between nodes. */
public sealed interface Question {

  /** The shape of the hash trees of all partitions. */
  TreeShape SHAPE = TreeShape.DEFAULT;

  /** Whether a reply answers this question. */
  boolean isAnsweredBy(Reply reply);

  /**
   * A question about hash trees. Both replicas receive it, and the session compares the replies.
   */
  sealed interface OfTrees extends Question {

    /**
     * Finds the differences of two replies to this question.
     *
     * @param here reply of this node's replica
     * @param there reply of the peer
     */
    Differences compare(Reply here, Reply there);

    /** The minimum replica count of the keys in these trees. */
    int replicas();

    /**
     * Splits the question, for a replica whose reply would be too large; empty if it is minimal.
     */
    List<OfTrees> divided();
  }

  /**
   * The differences of two replies.
   *
   * @param questions about the parts of the trees that differ
   * @param keys whose records differ
   */
  record Differences(List<OfTrees> questions, List<Key> keys) {

    public Differences {
      questions = List.copyOf(questions);
      keys = List.copyOf(keys);
    }

    /** Removes the keys that match. */
    Differences without(Predicate<Key> isExcluded) {
      return keys.stream().noneMatch(isExcluded)
          ? this
          : new Differences(questions, keys.stream().filter(isExcluded.negate()).toList());
    }
  }

  /**
   * Asks for the roots of all hash trees.
   *
   * @param replicas minimum replica count of the trees to compare
   */
  record OfRoots(int replicas) implements OfTrees {

    @Override
    public boolean isAnsweredBy(Reply reply) {
      return reply instanceof TreeProtocol.Roots;
    }

    @Override
    public Differences compare(Reply here, Reply there) {
      SortedMap<Integer, Long> hereReply = ((TreeProtocol.Roots) here).roots();
      SortedMap<Integer, Long> thereReply = ((TreeProtocol.Roots) there).roots();
      SortedSet<Integer> trees = new TreeSet<>(hereReply.tailMap(replicas).keySet());
      trees.addAll(thereReply.tailMap(replicas).keySet());
      List<OfTrees> questions = new ArrayList<>();
      for (int tree : trees) {
        long root = hereReply.getOrDefault(tree, EntryDigest.ABSENT);
        if (root != thereReply.getOrDefault(tree, EntryDigest.ABSENT))
          questions.add(new OfBranches(tree, List.of(TreeNode.ROOT)));
      }
      return new Differences(questions, List.of());
    }

    @Override
    public List<OfTrees> divided() {
      return List.of();
    }
  }

  /**
   * Asks for inner nodes of a hash tree.
   *
   * @param replicas replica count of the keys in the tree
   * @param nodes of one level
   */
  record OfBranches(int replicas, List<TreeNode> nodes) implements OfTrees {

    /** With this limit, the children fill at most a quarter of the largest reply. */
    private static final int MAX_NODES = 64;

    private static final int MAX_LEAVES = 4;

    public OfBranches {
      nodes = List.copyOf(nodes);
    }

    @Override
    public boolean isAnsweredBy(Reply reply) {
      return reply instanceof TreeProtocol.Branches answer
          && answer.branches().stream().map(Branch::node).toList().equals(nodes)
          && answer.branches().stream()
              .allMatch(branch -> branch.childHashes().size() == SHAPE.width());
    }

    @Override
    public Differences compare(Reply here, Reply there) {
      List<Branch> hereReply = ((TreeProtocol.Branches) here).branches();
      List<Branch> thereReply = ((TreeProtocol.Branches) there).branches();
      List<TreeNode> differing = new ArrayList<>();
      for (int i = 0; i < nodes.size(); i++)
        differing.addAll(hereReply.get(i).differences(thereReply.get(i), SHAPE));
      boolean areLeaves = nodes.get(0).level() + 1 == SHAPE.depth();
      return new Differences(areLeaves ? leaves(differing) : branches(differing), List.of());
    }

    private List<OfTrees> branches(List<TreeNode> differing) {
      List<OfTrees> questions = new ArrayList<>();
      for (int i = 0; i < differing.size(); i += MAX_NODES)
        questions.add(
            new OfBranches(
                replicas, differing.subList(i, Math.min(i + MAX_NODES, differing.size()))));
      return questions;
    }

    private List<OfTrees> leaves(List<TreeNode> differing) {
      List<Integer> leaves = differing.stream().map(TreeNode::index).toList();
      List<OfTrees> questions = new ArrayList<>();
      for (int i = 0; i < leaves.size(); i += MAX_LEAVES)
        questions.add(
            new OfLeaves(
                replicas, leaves.subList(i, Math.min(i + MAX_LEAVES, leaves.size())), 0, 1));
      return questions;
    }

    @Override
    public List<OfTrees> divided() {
      return List.of();
    }
  }

  /**
   * Asks for the entries of some leaves, or of a part of each leaf.
   *
   * @param replicas replica count of the keys in the tree
   * @param leaves indexes of the leaves
   * @param part the part of each leaf, 0 to {@code parts - 1}
   * @param parts number of parts of a leaf, a power of two
   */
  record OfLeaves(int replicas, List<Integer> leaves, int part, int parts) implements OfTrees {

    public OfLeaves {
      leaves = List.copyOf(leaves);
    }

    @Override
    public boolean isAnsweredBy(Reply reply) {
      return reply instanceof TreeProtocol.Leaves;
    }

    @Override
    public Differences compare(Reply here, Reply there) {
      Map<Key, Long> differing = new LinkedHashMap<>();
      for (LeafEntry entry : ((TreeProtocol.Leaves) here).entries())
        differing.put(entry.key(), entry.digest());
      for (LeafEntry entry : ((TreeProtocol.Leaves) there).entries())
        differing.merge(
            entry.key(), entry.digest(), (hereReply, thereReply) -> hereReply ^ thereReply);
      differing.values().removeIf(digest -> digest == EntryDigest.ABSENT);
      return new Differences(List.of(), List.copyOf(differing.keySet()));
    }

    /** Splits the list of leaves, or a single leaf into two parts. */
    @Override
    public List<OfTrees> divided() {
      int half = leaves.size() / 2;
      if (half > 0)
        return List.of(
            new OfLeaves(replicas, leaves.subList(0, half), part, parts),
            new OfLeaves(replicas, leaves.subList(half, leaves.size()), part, parts));
      if (parts >= TreeProtocol.GetLeaves.MAX_PARTS) return List.of();
      return List.of(
          new OfLeaves(replicas, leaves, part, parts * 2),
          new OfLeaves(replicas, leaves, part + parts, parts * 2));
    }
  }

  /** A question about one key. */
  sealed interface OfKey extends Question {
    Key key();
  }

  /**
   * Asks for the record of a key.
   *
   * @param digestAboveBytes size above which the replica returns only a digest
   */
  record OfRecord(Key key, long digestAboveBytes) implements OfKey {

    @Override
    public boolean isAnsweredBy(Reply reply) {
      return reply instanceof VnodeProtocol.KeyRead || reply instanceof VnodeProtocol.DigestRead;
    }
  }

  /**
   * Asks a replica to merge the siblings of both sides.
   *
   * @param bytes encoded size of the siblings
   */
  record OfMerge(Key key, Siblings siblings, ReplicationPolicy policy, long bytes)
      implements OfKey {

    @Override
    public boolean isAnsweredBy(Reply reply) {
      return reply instanceof VnodeProtocol.Stored;
    }
  }
}
