package io.gramme.cli.feed;

import io.gramme.cli.keys.KeyCommands;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Argument;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.FailoverSession;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.ObjectPath;
import io.gramme.cli.session.StoppedException;
import java.util.List;
import java.util.Optional;

/** The command that prints the changes of a bucket. */
public final class FeedCommand {

  private static final Option CURSOR =
      new Option("--cursor", "FILE", "Continue after the cursor in this file, and keep it there.");
  private static final Option FOLLOW =
      Option.flag("--follow", "Wait for further changes, until the command is interrupted.");
  private static final Option ALL =
      Option.flag("--all", "Print all keys first, without a cursor and if changes may be missing.");

  private FeedCommand() {}

  public static Action action() {
    return Action.printing(
            "feed",
            "Prints one line of JSON for each key of a bucket that has changed. The bucket needs"
                + " the property gramme_changes=true.",
            "feed orders --all",
            List.of(Argument.one("BUCKET", "The bucket.")),
            FeedCommand::run)
        .withExample("feed orders --all --cursor orders.cursor --follow")
        .with(KeyCommands.TYPE, CURSOR, FOLLOW, ALL, KeyCommands.ENCODED);
  }

  private static NodeResponse run(NodeSession session, ParsedArguments parsed) {
    boolean isEncoded = parsed.has(KeyCommands.ENCODED.name());
    ObjectPath bucket = ObjectPath.parse(parsed.first(), KeyCommands.typeOf(parsed), isEncoded);
    if (bucket.bucket().isEmpty() || !bucket.key().isEmpty())
      throw new IllegalArgumentException(
          "feed needs BUCKET, not '" + parsed.first() + "'; get --watch follows one key");
    FeedRun.Mode mode = new FeedRun.Mode(parsed.has(ALL.name()), parsed.has(FOLLOW.name()));
    if (!mode.lists() && !mode.follows() && !parsed.has(CURSOR.name()))
      throw new IllegalArgumentException("feed needs --follow, --cursor FILE or --all");
    FeedReads reads = new FeedReads(new FailoverSession(session, mode.follows()), bucket);
    FeedOutput output = new FeedOutput(session.console(), isEncoded);
    Optional<CursorFile> file = Optional.empty();
    try {
      file = parsed.path(CURSOR).map(CursorFile::open);
      new FeedRun(reads, output, file, mode).run();
      return NodeResponse.printed();
    } catch (StoppedException e) {
      return output.ended(e);
    } finally {
      file.ifPresent(CursorFile::close);
    }
  }
}
