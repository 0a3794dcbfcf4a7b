package io.gramme.bench.ringlab;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.claim.Claim;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Strategy 3 as Gramme uses it: equal partitions with the owners of {@link Claim}. N successive
 * partitions have distinct owners, and few partitions move. The result is not random.
 *
 * @param partitions Q, a power of two
 */
record ClaimedRing(int partitions) implements Strategy {

  @Override
  public Layout create(int nodes, int replicas, SplittableRandom random) {
    return layout(claim(nodes, replicas).first(), nodes, replicas);
  }

  @Override
  public Layout join(Layout before, SplittableRandom random) {
    return change(before, before.nodes() + 1);
  }

  @Override
  public Layout leave(Layout before, SplittableRandom random) {
    return change(before, before.nodes() - 1);
  }

  @Override
  public Metadata metadata(Layout layout) {
    return Metadata.of(layout.tokens(), false);
  }

  @Override
  public long changeBytes(Layout before, Layout after) {
    return Metadata.ofNewOwners(before.tokens(), after.tokens());
  }

  private Layout change(Layout before, int nodes) {
    Tokens tokens = before.tokens();
    List<NodeId> owners =
        IntStream.range(0, tokens.size()).mapToObj(i -> id(tokens.owner(i))).toList();
    Claim was = claim(before.nodes(), before.replicas());
    return layout(claim(nodes, before.replicas()).next(was, owners), nodes, before.replicas());
  }

  private static Layout layout(List<NodeId> owners, int nodes, int replicas) {
    Map<NodeId, Integer> numbers = new HashMap<>();
    for (int node = 0; node < nodes; node++) numbers.put(id(node), node);
    int[] assigned = owners.stream().mapToInt(numbers::get).toArray();
    return Layout.cutAtTokens(Tokens.spaced(assigned, nodes), replicas);
  }

  private Claim claim(int nodes, int replicas) {
    return new Claim(members(nodes), partitions, replicas);
  }

  /** Members with equal capacity in one zone, in the order of their numbers. */
  static List<Member> members(int nodes) {
    return IntStream.range(0, nodes).mapToObj(node -> Member.of(id(node))).toList();
  }

  private static NodeId id(int node) {
    return new NodeId(String.format("node-%06d", node));
  }
}
