package io.gramme.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.api.keys.KeyChange;
import io.gramme.core.model.Key;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.service.data.KeyValue;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A delete with a condition, as {@code empty} and {@code deleteMatching} send it. */
@Tag("cluster")
class CheckedDeleteTest {
  private static final String PATH = "/buckets/drafts/keys/a";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @Test
  void keepsOnlyWriteThatFollowsCheckWithLastWriteWins(@TempDir Path folder) throws Exception {
    WholeNode node = WholeNode.start(folder, "");
    try {
      node.put(PATH, "checked");

      assertThat(delete(writingAfterRead(node))).isInstanceOf(WriteOutcome.Written.class);
      assertThat(node.get(PATH).body()).isEqualTo("later");

      assertThat(delete(node.keyValue())).isInstanceOf(WriteOutcome.Written.class);
      assertThat(node.get(PATH).statusCode()).isEqualTo(404);
    } finally {
      node.stop();
    }
  }

  private static WriteOutcome delete(KeyValue store) {
    var change =
        new KeyChange(
            store,
            Key.of("drafts", "a"),
            Optional.empty(),
            ReadOptions.defaults(TIMEOUT),
            WriteOptions.defaults(TIMEOUT));
    var outcome = change.deleteIf(read -> Optional.empty()).toCompletableFuture().join();
    return ((KeyChange.Attempted<?>) outcome).outcome();
  }

  /** The store of the node, in which another client writes at the end of each read. */
  private static KeyValue writingAfterRead(WholeNode node) {
    return (KeyValue)
        Proxy.newProxyInstance(
            KeyValue.class.getClassLoader(),
            new Class<?>[] {KeyValue.class},
            (store, method, arguments) -> {
              Object result = method.invoke(node.keyValue(), arguments);
              if (method.getName().equals("getState")) {
                ((CompletionStage<?>) result).toCompletableFuture().join();
                node.put(PATH, "later");
              }
              return result;
            });
  }
}
