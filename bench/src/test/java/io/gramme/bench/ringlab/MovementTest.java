package io.gramme.bench.ringlab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class MovementTest {

  private static final int REPLICAS = 3;

  @Test
  void movedTokenMovesOnlyRangesBeforeIt() {
    Layout before = ring(0, 1, 2, 3, 0, 1, 2, 3);
    Layout after = ring(0, 1, 2, 3, 4, 1, 2, 3);
    // The new node replaces node 0 in ranges 2, 3 and 4.
    assertThat(Movement.between(before, after)).isEqualTo(new Movement(3 / 8.0, 3, 0, 2, 0));
  }

  @Test
  void changedRangeNeedsScanAndNewTrees() {
    Tokens tokens = Tokens.spaced(new int[] {0, 1, 2, 3}, 4);
    Layout halves = Layout.cutEqually(tokens, 2, REPLICAS);
    Layout quarters = Layout.cutEqually(tokens, 4, REPLICAS);
    Movement moved = Movement.between(halves, quarters);
    // Nodes 1, 2, 3 have the first half, and 0, 1, 2 its first quarter. The second half is similar.
    assertThat(moved).isEqualTo(new Movement(2 / 4.0, 0, 2, 4, 4 * REPLICAS));
  }

  private static Layout ring(int... owners) {
    int nodes = Arrays.stream(owners).max().orElseThrow() + 1;
    int[] copy = IntStream.of(owners).toArray();
    return Layout.cutAtTokens(Tokens.spaced(copy, nodes), REPLICAS);
  }
}
