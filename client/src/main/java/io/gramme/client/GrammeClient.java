package io.gramme.client;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A client of a Gramme cluster. Thread-safe: create one per program and share it.
 *
 * <pre>{@code
 * try (GrammeClient client = GrammeClient.connect("127.0.0.1:8098")) {
 *   Bucket<String> notes = client.bucket("notes", Codec.text());
 *   notes.put("monday", "bread");
 *   Found<String> found = notes.get("monday");
 *   notes.put("monday", found.value().orElse("") + ", milk", found.context());
 * }
 * }</pre>
 *
 * <p>The client reads the ring in the background and sends each request directly to a primary of
 * the key (Dynamo §6.4). Before it knows the ring, and if no primary responds, it uses other nodes.
 * After a 503 or a lost connection it retries at the next node, with growing pauses. {@link Bucket}
 * describes which operations it retries. Failures are {@link GrammeException}s.
 */
public final class GrammeClient implements AutoCloseable {

  private final ClientStats.Counters counters = new ClientStats.Counters();
  private final ClientSettings settings;
  private final ClientThreads threads;
  private final HttpTransport transport;
  private final OperationRunner runner;
  private final RingRefresher ring;
  private final RequestExecutor requests;

  private GrammeClient(ClientSettings settings) {
    this.settings = settings;
    int inFlight = settings.limits().operationsInFlight();
    this.threads = new ClientThreads(inFlight);
    Deadlines deadlines = new Deadlines(threads);
    Timeouts timeouts = settings.timeouts();
    this.transport = new HttpTransport(settings, threads, deadlines);
    this.runner = new OperationRunner(inFlight, timeouts.operation(), threads, deadlines);
    this.ring = new RingRefresher(settings, transport, threads, counters);
    this.requests = new RequestExecutor(settings, ring.transport(), threads, ring, counters);
  }

  /** A client with the defaults of {@link ClientSettings#of}. Does not wait for a connection. */
  public static GrammeClient connect(String... addresses) {
    return connect(ClientSettings.of(addresses));
  }

  /** A client with these settings. Does not wait for a connection. */
  public static GrammeClient connect(ClientSettings settings) {
    GrammeClient client = new GrammeClient(settings);
    if (settings.coordination() == Coordination.CLIENT_DRIVEN) client.ring.start();
    return client;
  }

  /** A bucket of the default type, which keeps only the last write of a key. */
  public <T> Bucket<T> bucket(String name, Codec<T> codec) {
    return bucket(BucketName.of(name), codec);
  }

  /** A bucket of any type, for example {@code BucketName.of("carts").inType("siblings")}. */
  public <T> Bucket<T> bucket(BucketName name, Codec<T> codec) {
    return new Bucket<>(
        runner,
        new BucketOperations<>(
            requests,
            settings.limits(),
            name,
            codec,
            Resolver.refusing(),
            Indexing.none(),
            Options.DEFAULTS));
  }

  /** A counter, for example in {@code BucketName.of("pages").inType("counters")}. */
  public RemoteCounter counter(BucketName bucket, String key) {
    return new RemoteCounter(dataType(bucket, key));
  }

  /** A set, for example in {@code BucketName.of("posts").inType("sets")}. */
  public RemoteSet set(BucketName bucket, String key) {
    return new RemoteSet(dataType(bucket, key));
  }

  /** A map, for example in {@code BucketName.of("users").inType("maps")}. */
  public RemoteMap map(BucketName bucket, String key) {
    return new RemoteMap(dataType(bucket, key));
  }

  /** A HyperLogLog, for example in {@code BucketName.of("visitors").inType("hlls")}. */
  public RemoteSketch sketch(BucketName bucket, String key) {
    return new RemoteSketch(dataType(bucket, key));
  }

  private DataTypeOperations dataType(BucketName bucket, String key) {
    return new DataTypeOperations(
        runner, requests, settings.limits(), bucket.at(Name.of(key)), false, List.of());
  }

  /**
   * Reads the ring now, with any coordination. If no node returns it, the known ring stays.
   *
   * @return the epoch that is known afterwards, 0 if there is none; never fails
   */
  public CompletableFuture<Long> refreshRing() {
    return ring.refresh().thenApply(RingView::epoch);
  }

  /** The counters since the start of the client. */
  public ClientStats stats() {
    return counters.at(ring.view().epoch());
  }

  /** Closes the client. Operations in flight fail with {@link ClosedClientException}. */
  @Override
  public void close() {
    threads.close();
    transport.close();
  }
}
