package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.replica.vnode.protocol.VnodeProtocol;
import org.junit.jupiter.api.Test;

class FencesTest {

  private static final long PENDING = 7 << 2;
  private static final long JOINT = 7 << 2 | 1;
  private static final long SETTLED = 7 << 2 | 2;

  private final Fences fences = new Fences();

  @Test
  void acceptsOnlyUnfencedRequestsBeforeRingIsKnown() {
    assertThat(fences.minStamp(3)).isEqualTo(VnodeProtocol.UNFENCED);
    assertThat(fences.raise(3, PENDING)).isFalse();
    assertThat(fences.minStamp(3)).isEqualTo(VnodeProtocol.UNFENCED);
  }

  @Test
  void doesNotRaiseFenceBeyondAdoptedStamp() {
    fences.adopt(3, PENDING);
    assertThat(fences.raise(3, JOINT)).isFalse();
    assertThat(fences.minStamp(3)).isEqualTo(PENDING);
  }

  @Test
  void keepsRaisedFence() {
    fences.adopt(3, PENDING);
    fences.adopt(3, JOINT);
    assertThat(fences.minStamp(3)).isEqualTo(PENDING);
    assertThat(fences.raise(3, JOINT)).isTrue();
    assertThat(fences.minStamp(3)).isEqualTo(JOINT);
    fences.adopt(3, SETTLED);
    fences.adopt(3, PENDING);
    assertThat(fences.raise(3, PENDING)).isTrue();
    assertThat(fences.minStamp(3)).isEqualTo(JOINT);
    assertThat(fences.adopted(3)).isEqualTo(SETTLED);
  }

  /** Fences are not stored, so the adopted stamp must replace them. */
  @Test
  void raisesFenceToFirstAdoptedStampAfterRestart() {
    fences.adopt(3, JOINT);
    assertThat(fences.raise(3, JOINT)).isTrue();
    Fences restarted = new Fences();
    restarted.adopt(3, fences.adopted(3));
    assertThat(restarted.minStamp(3)).isGreaterThanOrEqualTo(fences.minStamp(3));
  }

  @Test
  void fencesEachPartitionSeparately() {
    fences.adopt(3, JOINT);
    fences.adopt(4, PENDING);
    assertThat(fences.minStamp(3)).isEqualTo(JOINT);
    assertThat(fences.minStamp(4)).isEqualTo(PENDING);
  }
}
