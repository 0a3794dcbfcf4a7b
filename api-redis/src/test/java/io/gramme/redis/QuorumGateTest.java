package io.gramme.redis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class QuorumGateTest {

  private static final long SECOND = 1_000_000_000L;

  @Test
  void closesAfterOneSecondWithoutQuorumAndOpensAtOnce() {
    QuorumGate gate = new QuorumGate(true, 0);
    gate.update(false, 9 * SECOND);
    assertThat(gate.update(true, 10 * SECOND - 1)).isTrue();
    assertThat(gate.update(true, 10 * SECOND)).isFalse();
    assertThat(gate.update(false, 11 * SECOND)).isTrue();
  }

  @Test
  void waitsForPeersAfterStartUnlessThePortIsClosed() {
    QuorumGate gate = new QuorumGate(true, 0);
    gate.update(false, 1);
    assertThat(gate.update(true, 4 * SECOND)).isTrue();
    assertThat(gate.update(true, 5 * SECOND)).isFalse();
    assertThat(new QuorumGate(false, 0).update(true, 1)).isFalse();
  }
}
