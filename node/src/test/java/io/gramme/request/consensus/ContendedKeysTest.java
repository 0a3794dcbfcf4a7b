package io.gramme.request.consensus;

import static io.gramme.request.consensus.RoundFixture.A;
import static io.gramme.request.consensus.RoundFixture.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Key;
import org.junit.jupiter.api.Test;

class ContendedKeysTest {
  private static final Key CART = Key.of("carts", "ann");

  private final ContendedKeys keys = new ContendedKeys(A);

  @Test
  void reportsKeyOnlyWhileSeveralOriginsUseIt() {
    assertThat(keys.onRequest(CART, B, 0)).isFalse();
    assertThat(keys.onRequest(CART, A, 0)).isTrue();
    assertThat(keys.onRequest(CART, B, 0)).isTrue();
    assertThat(keys.onRequest(CART, B, ContendedKeys.CONTENDED_NANOS)).isFalse();
  }

  @Test
  void dropsOldestKeyAtItsLimit() {
    keys.onContention(CART, 0);
    assertThat(keys.onRequest(CART, A, 0)).isTrue();
    for (int i = 0; i < 2 * ContendedKeys.MAX_KEYS; i++) keys.onContention(Key.of("b", "" + i), 0);
    assertThat(keys.onRequest(CART, A, 0)).isFalse();
  }
}
