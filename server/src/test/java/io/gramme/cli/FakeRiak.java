package io.gramme.cli;

import static io.gramme.pb.PbConnection.bytes;

import io.gramme.pb.PbConnection;
import io.gramme.pb.frame.Frame;
import io.gramme.pb.wire.Content;
import io.gramme.pb.wire.CounterResponse;
import io.gramme.pb.wire.ErrorResponse;
import io.gramme.pb.wire.GetRequest;
import io.gramme.pb.wire.GetResponse;
import io.gramme.pb.wire.GetTypeRequest;
import io.gramme.pb.wire.ListBucketsResponse;
import io.gramme.pb.wire.ListKeysResponse;
import io.gramme.pb.wire.Props;
import io.gramme.pb.wire.PropsResponse;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A server with what only Riak does: Bitcask without indexes, lists that repeat and miss keys, old
 * counters as values, and its errors. It has the bucket {@code old} of the type {@code default}.
 */
final class FakeRiak implements AutoCloseable {

  static final long COUNTER = -7;

  /** The siblings of each key. */
  final Map<String, List<Content>> keys = new ConcurrentSkipListMap<>();

  /** The errors of the next reads of a key. */
  final Map<String, Queue<String>> errors = new ConcurrentHashMap<>();

  /** Keys that lists miss. */
  final Set<String> unlisted = ConcurrentHashMap.newKeySet();

  /** Keys whose fastest replica lacks them, which ends a read without {@code notfound_ok}. */
  final Set<String> onOneReplica = ConcurrentHashMap.newKeySet();

  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicInteger lists = new AtomicInteger();

  FakeRiak() throws IOException {
    threads.submit(() -> {
      while (true) {
        Socket socket = server.accept();
        threads.submit(() -> serve(socket));
      }
    });
  }

  String address() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  /** The number of lists of keys. */
  int lists() {
    return lists.get();
  }

  static Content.Builder text(String value) {
    return Content.newBuilder().setValue(bytes(value)).setContentType(bytes("text/plain"));
  }

  void put(String key, Content.Builder... siblings) {
    keys.put(key, Stream.of(siblings).map(Content.Builder::build).toList());
  }

  void fail(String key, int times, String error) {
    errors.put(key, new ConcurrentLinkedQueue<>(Collections.nCopies(times, error)));
  }

  private Void serve(Socket socket) throws IOException {
    try (socket) {
      DataInputStream in = new DataInputStream(socket.getInputStream());
      while (true) {
        int length = in.readInt();
        for (Frame frame : responses(in.readUnsignedByte(), in.readNBytes(length - 1)))
          socket.getOutputStream().write(frame.toBytes());
      }
    }
  }

  private List<Frame> responses(int code, byte[] request) throws IOException {
    return switch (code) {
      case 9 -> List.of(get(GetRequest.parseFrom(request)));
      case 15 ->
          List.of(
              new Frame(
                  16,
                  ListBucketsResponse.newBuilder().addBuckets(bytes("old")).setDone(true).build()));
      case 17 -> list();
      case 19 -> props(Props.newBuilder().setAllowMult(true).setBackend(bytes("cask")));
      case 25 -> List.of(error("{error,{indexes_not_supported,riak_kv_bitcask_backend}}"));
      case 31 ->
          GetTypeRequest.parseFrom(request).getType().equals(bytes("default"))
              ? props(Props.newBuilder().setNVal(3).setSearch(false))
              : List.of(error("Invalid bucket type: <<\"none\">>"));
      case 52 -> List.of(new Frame(53, CounterResponse.newBuilder().setValue(COUNTER).build()));
      default -> List.of(error("Unknown message code: " + code));
    };
  }

  private Frame get(GetRequest request) {
    String key = request.getKey().toStringUtf8();
    String error = errors.getOrDefault(key, new ArrayDeque<>()).poll();
    if (error != null) return error(error);
    if (onOneReplica.contains(key) && !request.getNotfoundOk())
      return new Frame(10, PbConnection.NO_FIELDS);
    return new Frame(
        10, GetResponse.newBuilder().addAllContent(keys.getOrDefault(key, List.of())).build());
  }

  private List<Frame> list() {
    lists.incrementAndGet();
    ListKeysResponse.Builder part = ListKeysResponse.newBuilder();
    keys.keySet().stream()
        .filter(key -> !unlisted.contains(key))
        .forEach(key -> part.addKeys(bytes(key)));
    Frame all = new Frame(18, part.build());
    return List.of(all, all, new Frame(18, ListKeysResponse.newBuilder().setDone(true).build()));
  }

  private static List<Frame> props(Props.Builder props) {
    return List.of(new Frame(20, PropsResponse.newBuilder().setProps(props).build()));
  }

  private static Frame error(String text) {
    return new Frame(0, ErrorResponse.newBuilder().setErrmsg(bytes(text)).setErrcode(0).build());
  }

  @Override
  public void close() throws IOException {
    server.close();
    threads.shutdownNow();
  }
}
