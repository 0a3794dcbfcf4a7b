package io.gramme.ycsb;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import site.ycsb.ByteIterator;
import site.ycsb.Status;

/**
 * Runs the workloads of YCSB with whole records on etcd, for comparisons. Its records are those of
 * {@link GrammeBinding}. Reads are linearizable, which is the default of etcd.
 */
public final class EtcdBinding extends StoreBinding {

  /** The property with the members, as {@code http://host:port,http://host:port}. */
  static final String NODES = "etcd.nodes";

  /** As long as the timeout of this store's client. */
  private static final long TIMEOUT_SECONDS = 10;

  private static final RecordCodec CODEC = new RecordCodec();
  private static final SharedClient<Client> SHARED = new SharedClient<>();

  private Client client;

  private int fields;

  @Override
  public void init() {
    fields = fieldCount();
    client = SHARED.acquire(this::connect);
  }

  /**
   * By default, jetcd uses one member, and the result would depend on whether that is the leader.
   */
  private Client connect() {
    return Client.builder()
        .endpoints(getProperties().getProperty(NODES, "http://127.0.0.1:23790").split(","))
        .loadBalancerPolicy("round_robin")
        .build();
  }

  @Override
  public void cleanup() {
    SHARED.release(Client::close);
  }

  @Override
  public Status read(
      String table, String key, Set<String> wanted, Map<String, ByteIterator> result) {
    return status(() -> {
      List<KeyValue> values = await(client.getKVClient().get(name(table, key))).getKvs();
      return found(values.isEmpty() ? Map.of() : decoded(values.get(0)), wanted, result);
    });
  }

  @Override
  public Status insert(String table, String key, Map<String, ByteIterator> values) {
    return status(() -> {
      await(client.getKVClient().put(name(table, key), encoded(values)));
      return Status.OK;
    });
  }

  /** Only an update of all fields is a write of a value. */
  @Override
  public Status update(String table, String key, Map<String, ByteIterator> values) {
    return values.size() == fields ? insert(table, key, values) : Status.NOT_IMPLEMENTED;
  }

  @Override
  public Status delete(String table, String key) {
    return status(() -> {
      await(client.getKVClient().delete(name(table, key)));
      return Status.OK;
    });
  }

  @Override
  Status statusOf(RuntimeException failure) {
    if (failure instanceof CompletionException) return Status.ERROR;
    throw failure;
  }

  private static <T> T await(CompletableFuture<T> response) {
    try {
      return response.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new CompletionException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CompletionException(e);
    }
  }

  private static ByteSequence name(String table, String key) {
    return ByteSequence.from(table + "/" + key, StandardCharsets.UTF_8);
  }

  private static ByteSequence encoded(Map<String, ByteIterator> values) {
    try {
      return ByteSequence.from(CODEC.encode(bytes(values)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Map<String, byte[]> decoded(KeyValue entry) {
    try {
      return CODEC.decode(entry.getValue().getBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
