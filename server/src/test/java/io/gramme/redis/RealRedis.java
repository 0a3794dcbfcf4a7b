package io.gramme.redis;

import static org.awaitility.Awaitility.await;

import io.gramme.process.WholeNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A process of {@code redis-server} on a free port of the loopback interface. */
final class RealRedis implements AutoCloseable {

  private final int port = WholeNode.freePort();
  private final Process process;

  RealRedis(Path folder) throws IOException {
    Path log = folder.resolve("redis.log");
    String options = "--bind 127.0.0.1 --port " + port + " --databases 256";
    ProcessBuilder command =
        new ProcessBuilder(("redis-server " + options).split(" "))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    // Lua orders strings by the locale.
    command.environment().put("LC_ALL", "C");
    process = command.start();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> !process.isAlive() || Files.readString(log).contains("Ready to accept"));
    if (!process.isAlive()) throw new UncheckedIOException(new IOException(Files.readString(log)));
  }

  RedisConnection connect() {
    return new RedisConnection(port);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
