package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.api.limits.ByteBudget;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class BodyMemoryTest {
  private static final String REST =
      " HTTP/1.1\nContent-Type: application/json\n\n{\"add_all\":["
          + "\"a\",".repeat(20_000)
          + "\"a\"]}";

  @AutoClose
  private final RunningServer server =
      RunningServer.with("gramme.http.bytes-in-flight-limit = 16 MiB");

  @Test
  void rejectsUpdateWhoseElementsExceedBudgetButStoresValueOfSameSize() {
    ByteBudget budget = server.shared.memory().requests();
    ByteBudget.Reservation others = RunningServer.occupy(budget, 7 << 20);

    assertThat(server.send("POST /types/sets/buckets/b/datatypes/k" + REST).status())
        .isEqualTo(503);
    assertThat(server.send("POST /buckets/b/keys/k" + REST).status()).isEqualTo(204);

    others.release();
    await().until(() -> budget.taken() == 0);
  }
}
