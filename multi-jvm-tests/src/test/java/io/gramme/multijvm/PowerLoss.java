package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.soak.Machine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Takes the power from a ring of three, while a client writes at each {@link Entrance}. */
final class PowerLoss implements AutoCloseable {

  static final List<String> TYPES = List.of("default", "counters", "redis");

  /** The disks stall for this time first, so that a response has time to overtake its sync. */
  private static final Duration STALL = Duration.ofSeconds(2);

  private static final List<Machine.End> ENDS =
      List.of(Machine.End.TORN, Machine.End.PADDED, Machine.End.GARBLED);

  private final Jvms ring;
  private final List<Entrance> entrances = new ArrayList<>();
  private final List<EntranceClient> clients = new ArrayList<>();

  /**
   * Prepares a ring with the shipped durability.
   *
   * @param folder a folder for the files of imports
   */
  static PowerLoss withDefaults(Jvms ring, Path folder) {
    PowerLoss loss = new PowerLoss(ring, "", folder);
    loss.setType("POST", "redis", ",\"gramme_consistent\":true");
    loss.entrances.add(new Entrance.Redis(ring.redisPort(3)));
    return loss;
  }

  /** The Redis port is left out: it always syncs, and that covers the writes of the others too. */
  static PowerLoss withoutSync(Jvms ring, Path folder) {
    return new PowerLoss(ring, ",\"gramme_durability\":\"os\"", folder);
  }

  private PowerLoss(Jvms ring, String properties, Path folder) {
    this.ring = ring;
    setType("POST", "counters", ",\"datatype\":\"counter\"" + properties);
    setType("PUT", "default", properties);
    entrances.add(new Entrance.Http(ring.node(1).client()));
    entrances.add(Entrance.ProtocolBuffers.at(ring.node(2)));
    entrances.add(new Entrance.Batches(ring.node(3).client()));
    entrances.add(new Entrance.Imports(ring.node(2), folder));
  }

  private void setType(String method, String type, String properties) {
    String path = "/types/" + type;
    String json = "{\"props\":{\"gramme_changes\":true" + properties + "}}";
    StoreClient first = ring.node(1).client();
    NodeResponse response =
        StoreClient.retrying(() ->
            method.equals("POST") ? first.post(path, json) : first.putJson(path + "/props", json));
    assertThat(response.isAcknowledged()).as("%s", response).isTrue();
    for (StoreClient node : ring.clients())
      Waiting.that(node.address() + " has " + path)
          .until(() ->
              node.send(node.request(path + "/props")).body().contains("\"gramme_changes\":true"));
  }

  /** Starts the clients, and waits until each has had some success. */
  void begin() {
    for (Entrance entrance : entrances) clients.add(new EntranceClient(entrance));
    for (EntranceClient client : clients) client.awaitMore(3);
  }

  /** Takes the power, starts the nodes, and ends the clients when each has had success again. */
  void strike() throws InterruptedException {
    ring.all().forEach(node -> node.machine().stall());
    Thread.sleep(STALL.toMillis());
    ring.all().forEach(NodeProcess::end);
    clients.forEach(EntranceClient::stopDeleting);
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < ENDS.size(); i++) {
      NodeProcess node = ring.node(i + 1);
      node.jvm().exitCode();
      assertThat(node.disk().boot()).isEqualTo(node.machine().bootId());
      assertThat(node.machine().losePower(ENDS.get(i), random)).as("%s loses bytes", node).isTrue();
    }
    ring.startAll();
    ring.all().forEach(NodeProcess::awaitVerified);
    for (EntranceClient client : clients) client.awaitMore(1);
    clients.forEach(EntranceClient::close);
    for (NodeProcess node : ring.all())
      assertThat(node.jvm().output()).doesNotContain("is damaged");
  }

  List<EntranceClient> clients() {
    return List.copyOf(clients);
  }

  /** The acknowledged writes, deletes and increments that the ring lacks. */
  List<String> missing() {
    return clients.stream().flatMap(it -> it.missingAt(ring.node(1).client()).stream()).toList();
  }

  /**
   * The kinds of requests that succeed while no sync ends. Each runs alone, because under load the
   * syncs of the others would cover it.
   *
   * @param patience the time for which the disks stall for each request
   */
  List<String> acknowledgedWithoutSync(Duration patience) {
    List<String> kinds = new ArrayList<>();
    for (Entrance entrance : entrances) {
      String name = entrance.getClass().getSimpleName();
      List<String> first = List.of("first-" + name);
      Waiting.that(name + " writes").until(() -> entrance.put(first));
      if (succeedsInStall(() -> entrance.put(List.of("second-" + name)), patience))
        kinds.add("write at " + name);
      if (succeedsInStall(() -> entrance.delete(first), patience)) kinds.add("delete at " + name);
      if (entrance instanceof Entrance.Port port
          && succeedsInStall(() -> port.increment("alone-" + name), patience))
        kinds.add("increment at " + name);
    }
    return kinds;
  }

  private boolean succeedsInStall(Callable<Boolean> request, Duration patience) {
    ring.all().forEach(node -> node.machine().stall());
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    Thread client =
        new Thread(() -> {
          try {
            result.complete(request.call());
          } catch (Exception e) {
            result.complete(false);
          }
        });
    client.start();
    boolean hasSucceeded =
        result.copy().completeOnTimeout(false, patience.toMillis(), TimeUnit.MILLISECONDS).join();
    ring.all().forEach(node -> node.machine().resume());
    result.join();
    return hasSucceeded;
  }

  @Override
  public void close() {
    clients.forEach(EntranceClient::close);
    entrances.forEach(Entrance::close);
  }
}
