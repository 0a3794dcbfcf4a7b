package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.ConnectionOptions;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.core.model.Blob;
import io.gramme.service.backup.RecordBatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The two rings of a mirror, and its commands in this process.
 *
 * @param state its folder
 * @param selection the options that select its buckets
 */
record MirrorPair(LocalRing source, LocalRing target, Path state, List<String> selection) {

  /** Stands between a command and the nodes. */
  interface Network {
    Network DIRECT = (node, request, client) -> client.exchange(node, request);

    ObjectResponse exchange(String node, ObjectRequest request, NodeClient client) throws Exception;
  }

  /** Ends a command as a signal does: nothing catches it, and it writes no file afterwards. */
  static final class Kill extends Error {
    private static final long serialVersionUID = 1;
  }

  /** A client whose requests pass a network. */
  record Client(Network network, NodeClient client) implements NodeClient {
    @Override
    public NodeClient with(ConnectionOptions options) {
      return new Client(network, client.with(options));
    }

    @Override
    public ObjectResponse exchange(String node, ObjectRequest request)
        throws NodeUnreachableException {
      try {
        return network.exchange(node, request, client);
      } catch (NodeUnreachableException | RuntimeException e) {
        throw e;
      } catch (Exception e) {
        throw new AssertionError(e);
      }
    }
  }

  /** A pair that copies one type. */
  static MirrorPair ofType(LocalRing source, LocalRing target, Path state, String type) {
    return new MirrorPair(source, target, state, List.of("--type", type));
  }

  MirrorPair with(Path otherState) {
    return new MirrorPair(source, target, otherState, selection);
  }

  CommandRun run(String... options) {
    return run(Network.DIRECT, options);
  }

  CommandRun run(Network network, String... options) {
    List<String> words = new ArrayList<>(List.of("mirror", "--state", state.toString()));
    words.addAll(List.of("--from", source.address(), "--into", target.address()));
    words.addAll(selection);
    words.addAll(List.of(options));
    return CommandRun.with(
        new Client(network, LocalRing.CLIENT), "unused:1", "", words.toArray(String[]::new));
  }

  /** Runs {@code --once}, which must succeed. */
  void once() {
    CommandRun run = run("--once");
    assertThat(run.exit()).as("%s", run).isZero();
  }

  CommandRun atTarget(String command) {
    return CommandRun.at(target.address(), "", command.split(" "));
  }

  JsonNode status() throws IOException {
    return new ObjectMapper().readTree(atTarget("mirror status --json").out());
  }

  /** Whether a request writes records that belong to a type. */
  static boolean writesInto(String type, ObjectRequest request) {
    return request.path().startsWith("/internal/records")
        && RecordBatch.fromBytes(Blob.wrap(request.body())).items().stream()
            .map(item -> item.key().bucket())
            .anyMatch(it -> it.type().equals(type) && !it.name().text().equals("gramme-mirror"));
  }

  void assertEqualExports() throws IOException {
    assertThat(keysOf(target)).containsExactlyElementsOf(keysOf(source));
  }

  /** The keys of an export, without the times of their changes, and with sorted siblings. */
  List<String> keysOf(LocalRing ring) throws IOException {
    List<String> words = new ArrayList<>(List.of("export"));
    words.addAll(selection);
    Path file = Files.createTempDirectory(state.getParent(), "export").resolve("keys.jsonl");
    words.addAll(List.of("-o", file.toString()));
    CommandRun run = CommandRun.at(ring.address(), "", words.toArray(String[]::new));
    assertThat(run.exit()).as("%s", run).isZero();
    List<String> keys = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      ObjectNode tree = (ObjectNode) new ObjectMapper().readTree(line);
      if (!tree.has("key") || tree.path("bucket").asText().equals("gramme-mirror")) continue;
      List<String> siblings =
          tree.path("siblings")
              .valueStream()
              .map(it -> ((ObjectNode) it).without("last_modified").toString())
              .sorted()
              .toList();
      keys.add(tree.without("siblings").toString() + siblings);
    }
    return keys;
  }
}
