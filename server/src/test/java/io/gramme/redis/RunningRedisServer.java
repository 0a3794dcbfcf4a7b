package io.gramme.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.api.PortServices;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.config.RedisSettings;
import io.gramme.core.model.Key;
import io.gramme.http.HttpSettings;
import io.gramme.http.RunningServer;
import io.gramme.process.WholeNode;
import io.gramme.service.data.KeyValue;
import io.gramme.service.query.Queries;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * A {@link RunningServer} that also serves Redis clients. The keys are those of a real node, and a
 * test can delay or replace each request for them.
 */
final class RunningRedisServer implements AutoCloseable {

  /** Stands between the port and the store. */
  interface Interceptor {
    CompletionStage<?> run(String method, Key key, Supplier<CompletionStage<?>> request);
  }

  static final Interceptor NONE = (method, key, request) -> request.get();

  final RunningServer http;
  volatile Interceptor interceptor = NONE;
  volatile Queries queries;
  private final KeyValue store;
  private final RedisPort port;

  private RunningRedisServer(RunningServer http, RedisPort port, KeyValue store) {
    this.http = http;
    this.port = port;
    this.store = store;
    this.queries = http.queries;
    http.buckets.createType("redis", BucketProperties.ownOfConsistent(1));
    HttpSettings settings = HttpSettings.from(http.config);
    var intercepted =
        (KeyValue)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {KeyValue.class},
                (proxy, method, arguments) -> intercept(method, arguments));
    var services =
        new PortServices(
            intercepted,
            http.bulk,
            http.listing,
            page -> queries.page(page),
            http.buckets,
            http.admin,
            http.shared,
            settings::limits);
    new RedisServer(
            http.system,
            port,
            WholeNode.connectionSettings(settings),
            services,
            () -> http.isRestarting)
        .bind()
        .toCompletableFuture()
        .join();
  }

  /** Starts a node with the type {@code redis}. */
  static WholeNode startNode(Path folder) throws Exception {
    WholeNode node = WholeNode.start(folder, "");
    assertThat(node.post("/types/redis", "{\"props\":{\"gramme_consistent\":true}}").statusCode())
        .isBetween(200, 204);
    try (RedisConnection redis = node.connectRedis()) {
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> redis.call("DBSIZE").equals(":0") && redis.call("DEL k").equals(":0"));
    }
    return node;
  }

  static RunningRedisServer with(WholeNode node, String overrides) {
    RunningServer http =
        RunningServer.with(overrides + "\ngramme.redis.port = " + WholeNode.freePort());
    return new RunningRedisServer(
        http, new RedisPort(RedisSettings.from(http.config)), node.keyValue());
  }

  private Object intercept(Method method, Object[] arguments) {
    return method.getReturnType() == CompletionStage.class
        ? interceptor.run(
            method.getName(),
            (Key) arguments[0],
            () -> (CompletionStage<?>) invoke(method, arguments))
        : invoke(method, arguments);
  }

  private Object invoke(Method method, Object[] arguments) {
    try {
      return method.invoke(store, arguments);
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Delays the requests for keys with a prefix until the result is completed. */
  CompletableFuture<Void> hold(String prefix, AtomicInteger held) {
    CompletableFuture<Void> release = new CompletableFuture<>();
    interceptor =
        (method, key, request) -> {
          if (!key.name().text().startsWith(prefix)) return request.get();
          held.incrementAndGet();
          return release.thenCompose(released -> request.get());
        };
    return release;
  }

  /** The server of the next actor system, after {@link RunningServer#beginRestart}. */
  RunningRedisServer next() {
    return new RunningRedisServer(http.next(), port, store);
  }

  int port() {
    return port.settings().port();
  }

  RedisConnection connect() {
    return new RedisConnection(port());
  }

  @Override
  public void close() {
    http.close();
  }
}
