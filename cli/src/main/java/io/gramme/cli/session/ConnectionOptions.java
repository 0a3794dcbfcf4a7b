package io.gramme.cli.session;

import io.gramme.cli.session.Action.Option;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The options of a command that select its connections.
 *
 * @param scheme {@code http} or {@code https}; empty if no option selects one
 * @param authorities the file with the trusted CAs
 * @param user the name of the user that sends the requests
 * @param secretFile the file with the secret of this user
 * @param ringKey the file with the ring key, whose holder is the operator
 */
public record ConnectionOptions(
    Optional<String> scheme,
    Optional<Path> authorities,
    Optional<String> user,
    Optional<String> secretFile,
    Optional<Path> ringKey) {

  public static final ConnectionOptions NONE =
      new ConnectionOptions(
          Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  private static final Option AUTHORITIES =
      new Option(
          "--ca",
          "FILE",
          "Use https, and trust the CAs in this file (default: those of the node on this host; or"
              + " set GRAMME_CA).");
  public static final Option USER =
      new Option("--user", "NAME", "Send requests as this user (or set GRAMME_USER).");
  private static final Option SECRET_FILE =
      new Option(
          "--secret-file",
          "FILE",
          "File with the secret of --user (default: a prompt; or set GRAMME_SECRET_FILE).");

  private static final Option RING_KEY_FILE =
      new Option(
          "--ring-key-file",
          "FILE",
          "Act as the operator on a host without a node (or set GRAMME_RING_KEY_FILE).");

  /** The options, which all commands have. */
  public static final List<Option> ALL = List.of(AUTHORITIES, USER, SECRET_FILE, RING_KEY_FILE);

  /** The environment variable of each option. */
  public static final Map<String, String> VARIABLES =
      Map.of(
          "GRAMME_CA", AUTHORITIES.name(),
          "GRAMME_USER", USER.name(),
          "GRAMME_SECRET_FILE", SECRET_FILE.name(),
          "GRAMME_RING_KEY_FILE", RING_KEY_FILE.name());

  /**
   * Reads the options.
   *
   * @param url the node of the command
   * @throws IllegalArgumentException if they contradict each other
   */
  public static ConnectionOptions of(NodeUrl url, Action.ParsedArguments parsed) {
    Optional<String> user = parsed.option(USER.name());
    Optional<String> authorities = parsed.option(AUTHORITIES.name());
    Optional<String> ringKey = parsed.option(RING_KEY_FILE.name());
    Optional<String> implied =
        user.or(() -> authorities).or(() -> ringKey).map(each -> NodeUrl.HTTPS);
    ConnectionOptions all =
        new ConnectionOptions(
            url.scheme().or(() -> implied),
            authorities.map(Path::of),
            user,
            parsed.option(SECRET_FILE.name()),
            ringKey.map(Path::of));
    if (user.isPresent() && !all.isEncrypted(false))
      throw new IllegalArgumentException(
          "--user needs https, because http would reveal the secret");
    if (user.isEmpty() && all.secretFile().isPresent())
      throw new IllegalArgumentException("--secret-file needs --user NAME");
    return all;
  }

  /**
   * Returns whether requests use https.
   *
   * @param byDefault whether they do if no option selects it
   */
  boolean isEncrypted(boolean byDefault) {
    return scheme.map(NodeUrl.HTTPS::equals).orElse(byDefault);
  }
}
