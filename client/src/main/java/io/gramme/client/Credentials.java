package io.gramme.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * A user with a secret or password. The client sends them only over https, unless the program
 * allows plain HTTP.
 */
public final class Credentials {

  /** No user. A client certificate can still identify the client. */
  public static final Credentials NONE = new Credentials("", () -> "", false);

  /** A secret that a node or the command line has created. */
  private static final Pattern SECRET = Pattern.compile("^\\s*([A-Za-z0-9_-]{43})\\s*$");

  private final String user;
  private final Supplier<String> secret;
  private final boolean allowsPlainHttp;

  private Credentials(String user, Supplier<String> secret, boolean allowsPlainHttp) {
    this.user = user;
    this.secret = secret;
    this.allowsPlainHttp = allowsPlainHttp;
  }

  /**
   * A user with a secret that never changes.
   *
   * @param user a name without a colon
   */
  public static Credentials of(String user, String secret) {
    Objects.requireNonNull(secret, "secret");
    return of(user, () -> secret);
  }

  /**
   * A user with a secret that can change while the client runs.
   *
   * @param user a name without a colon
   * @param secret returns the current secret. The client calls it for each request, on any thread
   */
  public static Credentials of(String user, Supplier<String> secret) {
    if (user.isEmpty() || user.indexOf(':') >= 0)
      throw new IllegalArgumentException("'" + user + "' is not a user name without a colon");
    return new Credentials(user, Objects.requireNonNull(secret, "secret"), false);
  }

  /**
   * A user with the secret or password in a file: its only line that is not blank. As in the
   * command line, spaces around it belong to a password, but never to a secret.
   *
   * @param user a name without a colon
   * @throws IllegalArgumentException if the file is missing or invalid
   */
  public static Credentials read(String user, Path file) {
    try {
      List<String> lines = TextFile.lines(file);
      if (lines.size() == 1) return of(user, SECRET.matcher(lines.get(0)).replaceFirst("$1"));
      throw new IllegalArgumentException(
          file + " must have one line with the secret, and has " + lines.size());
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /**
   * These credentials, also for plain HTTP. Anyone on the network between client and node can then
   * read them. Use it only for a proxy on the same machine that encrypts the requests.
   */
  public Credentials allowingPlainHttp() {
    return new Credentials(user, secret, true);
  }

  /** Whether the client may send the credentials to this node. */
  boolean mayReach(Endpoint node) {
    return user.isEmpty() || allowsPlainHttp || node.isHttps();
  }

  /** The header {@code Authorization} for a node; empty if there is no user. */
  Optional<String> authorization(Endpoint node) {
    if (user.isEmpty() || !mayReach(node)) return Optional.empty();
    String now = Objects.requireNonNull(secret.get(), "the supplier returned no secret");
    byte[] both = (user + ":" + now).getBytes(StandardCharsets.UTF_8);
    return Optional.of("Basic " + Base64.getEncoder().encodeToString(both));
  }

  /** The name of the user. The secret is never shown. */
  @Override
  public String toString() {
    return user.isEmpty() ? "no user" : "user " + user;
  }
}
