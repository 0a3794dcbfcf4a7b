package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.stream.Stream;

/** Keys of the Redis port in a ring with nodes of a release. */
final class RedisKeys {

  /** So many that each node is the first primary of some. */
  private static final int KEYS = 12;

  private static final int INCREMENTS = 30;

  /** A duel with a round of the release can leave an outcome unknown. */
  private static final long UNKNOWN = -1;

  private RedisKeys() {}

  static void createType(StoreClient node) {
    String consistent = "{\"props\":{\"gramme_consistent\":true}}";
    assertThat(StoreClient.retrying(() -> node.post("/types/redis", consistent)).status())
        .isEqualTo(204);
  }

  /** The port counts on from {@code start}, and a node of the other version reads the results. */
  static void assertCountedBeside(RedisTools redis, StoreClient other, int start) {
    String next = String.valueOf(start + 1);
    for (int i = 0; i < KEYS; i++) {
      String name = "visits-" + i;
      Waiting.that("the port increments " + name)
          .untilAsserted(() -> {
            assertThat(redis.cli("SET", name, "" + start, "EX", "3600")).isEqualTo("OK");
            assertThat(redis.cli("INCR", name)).isEqualTo(next);
          });
      String path = "/types/redis/buckets/db0/keys/" + name;
      assertThat(StoreClient.retrying(() -> other.send(other.request(path))).body())
          .isEqualTo(next);
    }
  }

  /**
   * All nodes increment one key at the same time. Each number is returned once, and none is lost.
   */
  static void assertCountedByAll(List<NodeProcess> nodes) {
    long before = increment(nodes.get(0).client());
    List<Long> numbers =
        nodes.parallelStream()
            .flatMap(node -> Stream.generate(() -> increment(node.client())).limit(INCREMENTS))
            .filter(it -> it != UNKNOWN)
            .toList();
    long after = increment(nodes.get(1).client());

    assertThat(numbers).doesNotHaveDuplicates().hasSizeGreaterThan((nodes.size() - 1) * INCREMENTS);
    assertThat(after - before - 1)
        .isBetween((long) numbers.size(), (long) nodes.size() * INCREMENTS);
  }

  private static long increment(StoreClient node) {
    NodeResponse response =
        ConditionalClient.untilDecided(() ->
            node.send(
                node.request("/types/redis/buckets/db0/keys/all-visits")
                    .header("Content-Type", "application/vnd.gramme.increment")
                    .method("PATCH", BodyPublishers.ofString("1"))));
    assertThat(response.status()).as("%s", response).isIn(200, 503);
    return response.status() == 200 ? Long.parseLong(response.body().strip()) : UNKNOWN;
  }
}
