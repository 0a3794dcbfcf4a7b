package io.gramme.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.gramme.api.connection.Acceptor;
import io.gramme.api.limits.SharedLimit;
import io.gramme.config.RedisSettings;
import io.gramme.redis.connection.RedisClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedisPortTest {

  private static final String KEEPALIVE_TIMER = "02:";

  @ParameterizedTest
  @CsvSource({"0, 0, 0", "0, 6379, 6379", "7000, 6379, 7000"})
  void prefersItsSettingToThePortOfTheLauncher(int setting, int launcher, int port) {
    String text =
        "gramme { http.host = localhost, redis.port = %d, launcher.redis-port = %d }"
            .formatted(setting, launcher);
    var config =
        ConfigFactory.parseString(text)
            .withFallback(ConfigFactory.parseResources("gramme-redis.conf"));
    assertThat(RedisSettings.from(config).port()).isEqualTo(port);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void probesIdleConnectionWithinTwoMinutes() throws IOException {
    InetSocketAddress address;
    try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = (InetSocketAddress) free.getLocalSocketAddress();
    }
    var acceptor =
        Acceptor.open(address, new SharedLimit(1), RedisClient.protocol(RedisSettings.Order.KEY));
    try (Socket client = new Socket(address.getAddress(), address.getPort())) {
      await().until(() -> acceptor.connections() == 1);
      assertThat(secondsUntilProbe(client.getPort())).isBetween(1L, 120L);
    } finally {
      acceptor.close();
    }
  }

  /** The kernel shows the timer of each socket in hundredths of a second. */
  private static long secondsUntilProbe(int port) throws IOException {
    for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6")))
      for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
        String[] fields = line.strip().split(" +", -1);
        if (fields[1].endsWith(":%04X".formatted(port)) && fields[5].startsWith(KEEPALIVE_TIMER))
          return Long.parseLong(fields[5].substring(KEEPALIVE_TIMER.length()), 16) / 100;
      }
    return Long.MAX_VALUE;
  }
}
