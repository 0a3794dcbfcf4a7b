package io.gramme.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import org.junit.jupiter.api.Test;

class PasswordTest {

  /** One round, because the real number takes seconds without the optimizing compiler. */
  @Test
  void acceptsOnlyTheSameText() {
    Password password = Password.of("chosen:text", Blob.utf8("salt"), 1);
    assertThat(password.accepts("chosen:text")).isTrue();
    assertThat(password.accepts("chosen")).isFalse();
    assertThat(Password.NONE.accepts("")).isFalse();
  }
}
