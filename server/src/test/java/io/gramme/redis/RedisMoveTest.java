package io.gramme.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.process.WholeNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's commands move the keys of a Redis whose clients continue. */
@Tag("ports")
class RedisMoveTest {
  @TempDir private Path folder;

  @Test
  void copiesValuesAndLifetimesAndFollowsTheirChanges() throws Exception {
    WholeNode node = RunningRedisServer.startNode(folder.resolve("node"));
    try (RealRedis server = new RealRedis(folder);
        RedisConnection old = server.connect();
        RedisConnection next = node.connectRedis()) {
      old.calls(
          "SET ann tea EX 900",
          "SET bob jam",
          "HSET cat a 1",
          "EXPIRE cat 900",
          "ZADD hits 0.1 a",
          "SET dan x EX 900");
      Process move = start(old.port(), next.port());
      try {
        await().atMost(Duration.ofMinutes(1)).until(() -> next.call("DBSIZE").equals(":5"));
        old.calls("DEL bob", "EXPIRE ann 1800", "RENAME cat eve", "ZADD hits 2 b", "SET moved yes");
        await().until(() -> next.call("GET moved").equals("yes"));
        move.descendants()
            .filter(it -> it.info().command().orElse("").endsWith("/tail"))
            .forEach(ProcessHandle::destroy);
        assertThat(move.onExit().get(1, TimeUnit.MINUTES).exitValue()).isZero();
      } finally {
        move.descendants().forEach(ProcessHandle::destroy);
        move.destroy();
      }
      String[] reads = {
        "MGET ann bob dan",
        "PEXPIRETIME ann",
        "PEXPIRETIME dan",
        "HGETALL eve",
        "PEXPIRETIME eve",
        "ZRANGE hits 0 -1 WITHSCORES",
        "DBSIZE"
      };
      assertThat(next.calls(reads)).isEqualTo(old.calls(reads));
    } finally {
      node.stop();
    }
  }

  private Process start(int from, int to) throws IOException {
    String manual = Files.readString(Path.of("../docs/use/redis.md"));
    int begin = manual.indexOf("redis-cli config set");
    String commands =
        manual
            .substring(begin, manual.indexOf("```", begin))
            .replace("redis-cli", "redis-cli -p " + from)
            .replace("-h gramme", "-p " + to);
    return new ProcessBuilder("bash", "-ec", commands)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("move.log").toFile())
        .start();
  }
}
