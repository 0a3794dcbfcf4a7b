package io.gramme.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.client.Bucket;
import io.gramme.client.Codec;
import io.gramme.client.GrammeClient;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One command in one state of {@link ReportedSuccessTest}. Checks run at the first member.
 *
 * @param name that of its own bucket, user and files; {@code @} in a command or a path stands for
 *     it
 * @param member where the command runs; {@code #} stands for it
 */
record ReportedCell(LocalRing ring, GrammeClient client, Path folder, String name, int member) {

  String address() {
    return ring.address(member);
  }

  /** A command has failed or warned, and so has promised nothing. */
  static final class NoSuccessException extends RuntimeException {
    private static final long serialVersionUID = 1;

    NoSuccessException(CommandRun run) {
      super(run.toString());
    }
  }

  /**
   * Returns the output of a command that succeeds without a warning. {@code ~} is the folder for
   * files.
   */
  String run(String command) {
    return run(command, "");
  }

  String run(String command, String input) {
    CommandRun run = runWithAnyExit(command, input);
    if (run.exit() != 0) throw new NoSuccessException(run);
    return run.out();
  }

  CommandRun runWithAnyExit(String command, String input) {
    CommandRun run = CommandRun.at(address(), input, words(command));
    if ((run.out() + run.err()).contains("Warning")) throw new NoSuccessException(run);
    return run;
  }

  /** For a command whose exit code is a promise also beside its warnings. */
  CommandRun runWithAnyWarning(String command) {
    return CommandRun.at(address(), "", words(command));
  }

  Bucket<String> bucket() {
    return client.bucket(name, Codec.text());
  }

  /** Prepares a state. */
  void send(String method, String path, String json) throws Exception {
    ring.change(LocalRing.json(method, named(path), named(json)));
  }

  JsonNode read(String path) throws Exception {
    return ring.read(named(path));
  }

  /** The keys that any replica has, in order. */
  List<String> keys() throws Exception {
    return found("$bucket/_");
  }

  List<String> found(String query) throws Exception {
    return read("/buckets/@/index/" + query + "?r=all")
        .required("keys")
        .valueStream()
        .map(JsonNode::asText)
        .toList();
  }

  JsonNode properties() throws Exception {
    return read("/buckets/@/props").required("props");
  }

  /** The document of a user; an empty text if there is none. */
  String user(String user) throws Exception {
    return read("/admin/users")
        .required("users")
        .valueStream()
        .filter(it -> it.path("name").asText().equals(named(user)))
        .map(JsonNode::toString)
        .collect(Collectors.joining());
  }

  private String[] words(String command) {
    return Stream.of(named(command).split(" "))
        .map(it -> it.replace("#", "-at" + member).replace("~", folder.toString()))
        .toArray(String[]::new);
  }

  private String named(String text) {
    return text.replace("@", name);
  }
}
