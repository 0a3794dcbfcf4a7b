package io.gramme.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.ConnectionOptions;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiPredicate;
import picocli.CommandLine;

/** One run of {@code restore --into} or {@code backup verify} in this process. */
record RestoreRun(int exit, String out, String err) {

  private static final int KILLED = 137;

  /** The end of the command's process: no handler of the command sees it. */
  static final class Killed extends Error {
    private static final long serialVersionUID = 1L;
  }

  /** An event before or after a request of the command. It may throw {@link Killed}. */
  @FunctionalInterface
  interface Event {
    void happen() throws Exception;
  }

  static RestoreRun of(Path backups, String address, String... options) {
    return of(LocalRing.CLIENT, backups, address, options);
  }

  /**
   * Runs the command with one event.
   *
   * @param when selects the moment by its number and the path of its request. Each request has two
   *     moments: before it is sent, and before its response returns
   */
  static RestoreRun with(
      BiPredicate<Integer, String> when, Event event, Path backups, String address) {
    return of(new DisturbedClient(when, event), backups, address);
  }

  static RestoreRun verify(Path backups) {
    return run(
        new Gramme(LocalRing.CLIENT, "unused:1"), List.of("backup", "verify", backups.toString()));
  }

  static RestoreRun of(NodeClient client, Path backups, String address, String... options) {
    List<String> words = new ArrayList<>(List.of("restore", "--into", address));
    words.addAll(List.of(options));
    words.addAll(List.of("--from", backups.toString()));
    return run(new Gramme(client, address), words);
  }

  static RestoreRun run(Gramme program, List<String> words) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine line = program.commandLine();
    line.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
    try {
      return new RestoreRun(
          line.execute(words.toArray(String[]::new)), out.toString(), err.toString());
    } catch (Killed killed) {
      return new RestoreRun(KILLED, out.toString(), err.toString());
    }
  }

  /** Sends all requests to the real node. */
  private static final class DisturbedClient implements NodeClient {

    private final BiPredicate<Integer, String> when;
    private final Event event;
    private int moments;
    private boolean hasHappened;

    DisturbedClient(BiPredicate<Integer, String> when, Event event) {
      this.when = when;
      this.event = event;
    }

    @Override
    public NodeClient with(ConnectionOptions options) {
      return this;
    }

    @Override
    public NodeResponse send(String node, String method, String path, JsonNode body)
        throws NodeUnreachableException {
      return around(path, () -> LocalRing.CLIENT.send(node, method, path, body));
    }

    @Override
    public ObjectResponse exchange(String node, ObjectRequest request)
        throws NodeUnreachableException {
      return around(request.path(), () -> LocalRing.CLIENT.exchange(node, request));
    }

    private <T> T around(String path, Callable<T> request) throws NodeUnreachableException {
      try {
        onMoment(path);
        T response = request.call();
        onMoment(path);
        return response;
      } catch (NodeUnreachableException e) {
        throw e;
      } catch (Exception e) {
        throw new AssertionError(e);
      }
    }

    private void onMoment(String path) throws Exception {
      if (hasHappened || !when.test(moments++, path)) return;
      hasHappened = true;
      event.happen();
    }
  }
}
