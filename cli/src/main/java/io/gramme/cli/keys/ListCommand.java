package io.gramme.cli.keys;

import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Argument;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.ObjectPath;
import java.util.List;

/** The command that lists buckets and keys. */
public final class ListCommand {

  private ListCommand() {}

  public static Action list() {
    return Action.printing(
            "ls",
            "Lists the keys of a bucket, or the buckets with keys. It reads all partitions, so do"
                + " not use it in requests of an application.",
            "ls tour",
            List.of(Argument.optional("BUCKET", "Default: list the buckets of the type.")),
            (session, parsed) -> new Listing(session, parsed, source(parsed)).print())
        .withExample("ls --type siblings carts -o keys.txt")
        .with(KeyCommands.TYPE, Listing.OUTPUT_FILE, KeyCommands.ENCODED);
  }

  private static Listing.Source source(ParsedArguments parsed) {
    String bucket = parsed.arguments().isEmpty() ? "" : parsed.first();
    ObjectPath path = ObjectPath.parse(bucket, KeyCommands.typeOf(parsed), false);
    if (!path.key().isEmpty()) throw new IllegalArgumentException("ls needs BUCKET, not " + bucket);
    return path.bucket().isEmpty()
        ? new Listing.Source(
            path.bucketsPath() + "?buckets=true&quorum=true", "max", "buckets", Listing.NO_LIMIT)
        : new Listing.Source(
            path.keysPath() + "?keys=true&quorum=true", "max", "keys", Listing.NO_LIMIT);
  }
}
