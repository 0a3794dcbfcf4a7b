package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Keys of the Redis port in a ring with nodes of a release. Those of 0.3.0 vote but cannot run its
 * commands.
 */
final class RedisKeys {

  /** So many that each node is the first primary of some. */
  private static final int KEYS = 12;

  private RedisKeys() {}

  static void createType(StoreClient node) {
    String consistent = "{\"props\":{\"gramme_consistent\":true}}";
    assertThat(StoreClient.retrying(() -> node.post("/types/redis", consistent)).status())
        .isEqualTo(204);
  }

  /** The port counts on from {@code start}, and the release reads the results. */
  static void assertCountedBeside(RedisTools redis, StoreClient released, int start) {
    String next = String.valueOf(start + 1);
    for (int i = 0; i < KEYS; i++) {
      String name = "visits-" + i;
      Waiting.that("the port increments " + name)
          .untilAsserted(
              () -> {
                assertThat(redis.cli("SET", name, "" + start, "EX", "3600")).isEqualTo("OK");
                assertThat(redis.cli("INCR", name)).isEqualTo(next);
              });
      String path = "/types/redis/buckets/db0/keys/" + name;
      assertThat(StoreClient.retrying(() -> released.send(released.request(path))).body())
          .isEqualTo(next);
    }
  }
}
