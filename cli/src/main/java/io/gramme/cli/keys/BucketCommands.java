package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Argument;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.FailoverSession;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectPath;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.Key;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.apache.hc.core5.http.HttpStatus;

/** The commands that count and delete all keys of a bucket. */
public final class BucketCommands {

  private static final Argument BUCKET = Argument.one("BUCKET", "The bucket of the keys.");
  private static final Option PREFIX =
      new Option("--prefix", "TEXT", "Only the keys that begin with this text.");
  private static final Option YES = Option.flag("--yes", "Do not ask first.");
  private static final Option RESET =
      Option.flag(
          "--reset-properties", "Afterwards, reset the bucket to the properties of its type.");

  private BucketCommands() {}

  public static Action count() {
    return Action.of(
            "count",
            "Counts the keys of a bucket. It fails if it cannot count all of them.",
            "count orders",
            List.of(BUCKET),
            (session, parsed) -> {
              QueryResults keys =
                  keys(
                      new FailoverSession(session, false),
                      KeyCommands.bucketOf("count", parsed),
                      parsed);
              return NodeResponse.of(
                  NodeSession.document()
                      .put("count", keys.count(Long.MAX_VALUE, session.console().meter())));
            },
            BucketCommands::countLine)
        .with(KeyCommands.TYPE, PREFIX, KeyCommands.READ_QUORUM, KeyCommands.ENCODED);
  }

  static List<String> countLine(JsonNode tree) {
    return List.of(tree.path("count").asText());
  }

  public static Action empty() {
    return Action.of(
            "empty",
            "Deletes all keys of a bucket, after a question. After an interruption, the same command continues.",
            "empty drafts",
            List.of(BUCKET),
            BucketCommands::deleteAll,
            Action::confirmation)
        .withExample("empty orders --prefix test- --yes")
        .with(KeyCommands.TYPE, PREFIX, YES, RESET, KeyCommands.ENCODED);
  }

  private static NodeResponse deleteAll(NodeSession session, ParsedArguments parsed)
      throws NodeUnreachableException {
    ObjectPath bucket = KeyCommands.bucketOf("empty", parsed);
    if (parsed.has(PREFIX.name()) && parsed.has(RESET.name()))
      throw new IllegalArgumentException("--prefix and --reset-properties exclude each other");
    FailoverSession ring = new FailoverSession(session, false);
    Console console = session.console();
    String subject =
        "the bucket "
            + bucket
            + " of the type "
            + bucket.type()
            + parsed
                .option(PREFIX.name())
                .map(it -> " with the prefix '" + new Excerpt(it) + "'")
                .orElse("");
    LongSupplier count = () -> keys(ring, bucket, parsed).count(Long.MAX_VALUE, console.meter());
    OptionalLong counted =
        parsed.has(YES.name()) ? OptionalLong.empty() : OptionalLong.of(count.getAsLong());
    if (counted.isPresent() && !confirms(console, counted.getAsLong(), subject, parsed))
      return NodeResponse.text(
          HttpStatus.SC_CONFLICT, "Nothing was deleted. To confirm, answer yes, or add --yes.");
    Emptying emptying = new Emptying(ring, bucket, console);
    boolean hasKeys = counted.orElse(1) > 0;
    boolean hasRanges = hasKeys && !parsed.has(PREFIX.name()) && emptying.deleteRanges();
    long deleted =
        emptying.run(
            keys(ring, bucket, parsed),
            hasRanges ? count : () -> counted.orElseGet(count),
            prefixOf(parsed).map(PercentCode::decode).orElse(Blob.EMPTY));
    String done = "Deleted " + emptying.deletedText() + " of " + subject;
    if (parsed.has(RESET.name())) {
      NodeResponse reset = TypeCommands.reset(session, bucket.propertiesPath());
      if (!reset.isDone()) throw StoppedException.of(done + ", but its properties stay", reset);
    }
    return NodeResponse.of(NodeSession.document("done", done + ".").put("deleted", deleted));
  }

  private static boolean confirms(
      Console console, long keys, String subject, ParsedArguments parsed) {
    boolean resets = parsed.has(RESET.name());
    return keys == 0 && !resets
        || console.confirms(
            "Delete "
                + keysText(keys)
                + " of "
                + subject
                + (resets ? ", and reset its properties?" : "?"));
  }

  static String keysText(long count) {
    return count + (count == 1 ? " key" : " keys");
  }

  private static QueryResults keys(
      FailoverSession ring, ObjectPath bucket, ParsedArguments parsed) {
    String path =
        prefixOf(parsed).map(it -> bucket.indexesPath() + rangeOf(it)).orElse(bucket.allKeysPath());
    return new QueryResults(
        ring,
        path + KeyCommands.queryOfQuorum(parsed, ""),
        "The keys of " + bucket + " cannot be listed");
  }

  /** The prefix, percent-encoded. */
  private static Optional<String> prefixOf(ParsedArguments parsed) {
    return parsed
        .option(PREFIX.name())
        .map(it -> ObjectPath.encoded(it, parsed.has(KeyCommands.ENCODED.name())));
  }

  /** An empty prefix is probably a variable that is not set, and would select all keys. */
  private static String rangeOf(String prefix) {
    int size = PercentCode.decode(prefix).size();
    if (size == 0 || size > Key.MAX_NAME_BYTES)
      throw new IllegalArgumentException("--prefix has 1 to " + Key.MAX_NAME_BYTES + " bytes");
    return "/%24key/" + prefix + "/" + prefix + "%FF".repeat(Key.MAX_NAME_BYTES - size);
  }
}
