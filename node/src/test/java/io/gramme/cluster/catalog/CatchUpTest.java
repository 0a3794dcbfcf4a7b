package io.gramme.cluster.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CatchUpTest {

  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final Set<NodeId> OTHERS = Set.of(BOB, CAT, new NodeId("dan"), new NodeId("eve"));

  private final CatchUp node = new CatchUp();

  @Test
  void isBehindUntilPeerOfOtherSideHasEqualCatalog() {
    cutOffWithBob();
    node.onPeers(OTHERS);
    node.onEqualCatalog(BOB);
    assertThat(node.isBehind()).isTrue();

    node.onEqualCatalog(CAT);
    assertThat(node.isBehind()).isFalse();
  }

  @Test
  void isNotBehindWhenOtherSideIsRemoved() {
    cutOffWithBob();
    node.onRing(Set.of(BOB));
    assertThat(node.isBehind()).isFalse();
  }

  @Test
  void isBehindAfterOwnStallUntilPeerHasEqualCatalog() {
    node.onRing(OTHERS);
    node.onPeers(OTHERS);
    node.onOwnStall();
    assertThat(node.isBehind()).isTrue();

    node.onEqualCatalog(BOB);
    assertThat(node.isBehind()).isFalse();
  }

  @Test
  void isNotBehindAfterStallOfOnlyMember() {
    node.onOwnStall();
    assertThat(node.isBehind()).isFalse();
  }

  private void cutOffWithBob() {
    node.onRing(OTHERS);
    node.onPeers(Set.of(BOB, CAT));
    assertThat(node.isBehind()).isFalse();
    node.onPeers(Set.of(BOB));
    assertThat(node.isBehind()).isTrue();
  }
}
