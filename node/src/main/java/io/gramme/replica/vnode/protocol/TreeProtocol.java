package io.gramme.replica.vnode.protocol;

import io.gramme.core.merkle.Branch;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.merkle.TreeNode;
import io.gramme.core.model.NodeId;
import io.gramme.platform.wire.WireMessage;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The comparison of two replicas of a partition by their hash trees. Part of the {@link
 * VnodeProtocol}.
 */
public interface TreeProtocol {

  /** Reads the root of each hash tree of the partition. The response is {@link Roots}. */
  record GetRoots(long request, int partition, long deadlineMillis, ActorRef<Reply> replyTo)
      implements Command, WireMessage {}

  /**
   * Reads inner nodes of a hash tree. The response is {@link Branches}.
   *
   * @param replicas selects the tree of the keys with this number of replicas
   */
  record GetBranches(
      long request,
      int partition,
      int replicas,
      List<TreeNode> nodes,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements Command, WireMessage {

    public GetBranches {
      nodes = List.copyOf(nodes);
    }
  }

  /**
   * Reads the entries of some leaves of a hash tree, or of a part of each leaf. The response is
   * {@link Leaves}. If it would exceed {@link Leaves#MAX_BYTES}, the vnode rejects the request, and
   * the sender asks for fewer leaves or smaller parts.
   *
   * @param replicas selects the tree of the keys with this number of replicas
   * @param leaves indexes of the leaves
   * @param part 0 to {@code parts - 1}: selects keys by the lowest bits of their hash
   * @param parts number of parts of each leaf: a power of two up to {@link #MAX_PARTS}, 1 for whole
   *     leaves
   */
  record GetLeaves(
      long request,
      int partition,
      int replicas,
      List<Integer> leaves,
      int part,
      int parts,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements Command, WireMessage {

    /** The maximum number of parts of a leaf. */
    public static final int MAX_PARTS = 1 << 16;

    public GetLeaves {
      leaves = List.copyOf(leaves);
      if (Integer.bitCount(parts) != 1 || parts > MAX_PARTS || part < 0 || part >= parts)
        throw new IllegalArgumentException("part " + part + " of " + parts);
    }

    /** Whether a key with this hash belongs to the requested part. */
    public boolean asksFor(long keyHash) {
      return (keyHash & parts - 1) == part;
    }
  }

  /**
   * The roots of a partition's hash trees.
   *
   * @param roots roots by the number of replicas of the tree's keys; empty trees may be missing
   */
  record Roots(long request, NodeId from, SortedMap<Integer, Long> roots) implements Reply {

    public Roots {
      roots = new TreeMap<>(roots);
    }
  }

  record Branches(long request, NodeId from, List<Branch> branches) implements Reply {

    public Branches {
      branches = List.copyOf(branches);
    }
  }

  /**
   * The entries of some leaves.
   *
   * @param entries entries of all requested leaves, in no order
   */
  record Leaves(long request, NodeId from, List<LeafEntry> entries) implements Reply {

    /** The maximum size of the entries in a response: 256 KiB. */
    public static final long MAX_BYTES = 256 << 10;

    public Leaves {
      entries = List.copyOf(entries);
    }
  }
}
