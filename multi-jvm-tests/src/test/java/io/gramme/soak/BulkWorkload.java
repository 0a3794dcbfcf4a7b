package io.gramme.soak;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;

/**
 * The commands for many keys, during the faults of one round. They import and export a bucket, and
 * empty that of the previous round. A command that fails runs again at the next member (limit
 * "Failed requests"). An export that succeeds must have exactly the rows of its bucket.
 */
final class BulkWorkload implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Enough for ranges, in the order of their keys. */
  private static final List<String> ROWS =
      IntStream.range(0, 1_500).mapToObj("{\"id\":\"r%04d\"}"::formatted).toList();

  private final DevCluster cluster;
  private final Nodes nodes;
  private final List<Integer> members;
  private final int round;
  private final FutureTask<Void> commands = new FutureTask<>(this::runCommands);
  private int attempts;

  BulkWorkload(DevCluster cluster, Nodes nodes, List<Integer> members, int round) {
    this.cluster = cluster;
    this.nodes = nodes;
    this.members = members;
    this.round = round;
  }

  void start() {
    new Thread(commands, "bulk").start();
  }

  private Void runCommands() throws IOException, InterruptedException {
    Path rows = Files.write(cluster.state().resolve("rows.jsonl"), ROWS);
    Path state = cluster.state().resolve("import");
    run("import", rows, "--bucket", bucket(round), "--key", "id", "--state", state);
    checkExport();
    if (round > 1) run("empty", bucket(round - 1), "--yes");
    return null;
  }

  /** Waits until each command has succeeded. */
  void await() throws InterruptedException {
    try {
      commands.get();
    } catch (ExecutionException e) {
      throw new RunFailedException("bulk work: " + e.getCause().getMessage());
    }
  }

  /** On the healed ring, no imported key is lost, and no deleted one is back. */
  void audit() throws InterruptedException {
    checkExport();
    for (int earlier = 1; earlier < round; earlier++) {
      String path = "/buckets/" + bucket(earlier) + "/index/$bucket/_?count=true&r=all";
      Deadline.await(bucket(earlier) + " was not counted", () -> requireNoKeys(path));
    }
  }

  private Optional<String> requireNoKeys(String path) throws InterruptedException {
    Response response = nodes.get(members.get(0), path);
    if (response.isSuccess() && response.json().required("count").asInt() > 0)
      throw new RunFailedException("deleted keys are back in " + path + ": " + response);
    return response.obstacle();
  }

  private void checkExport() throws InterruptedException {
    Path file = cluster.state().resolve("export.jsonl");
    List<String> exported = new ArrayList<>();
    try {
      Files.deleteIfExists(file);
      run("export", bucket(round), "-o", file);
      for (String line : Files.readAllLines(file))
        for (JsonNode sibling : JSON.readTree(line).path("siblings"))
          exported.add(sibling.path("value").toString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (!exported.equals(ROWS))
      throw new RunFailedException(file + " differs from the imported rows");
  }

  private void run(String command, Object... arguments) throws InterruptedException {
    Deadline.await(
        command + " did not succeed",
        () -> {
          String node = nodes.address(members.get(attempts++ % members.size()));
          return cluster.commandSucceeds(node, command, arguments)
              ? Optional.empty()
              : Optional.of("see " + cluster.log());
        });
  }

  private static String bucket(int round) {
    return "bulk-" + round;
  }

  @Override
  public void close() {
    commands.cancel(true);
  }
}
