package io.gramme.bench.http;

import io.gramme.client.ClientSettings;
import io.gramme.client.Credentials;
import io.gramme.client.Tls;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The user of the command line, from the environment variables of {@code scripts/gramme}.
 *
 * @param authorities the file with the trusted CAs; empty for plain HTTP
 * @param user the name of the user; empty for none
 * @param secretFile the file with its secret
 */
public record Login(Optional<Path> authorities, Optional<String> user, Optional<Path> secretFile) {

  /** Reads the variables. */
  public static Login in(Map<String, String> environment) {
    return new Login(
        text(environment, "GRAMME_CA").map(Path::of),
        text(environment, "GRAMME_USER"),
        text(environment, "GRAMME_SECRET_FILE").map(Path::of));
  }

  private static Optional<String> text(Map<String, String> environment, String name) {
    return Optional.ofNullable(environment.get(name)).filter(text -> !text.isBlank());
  }

  /** The URL of a node for clients. */
  public String url(Node node) {
    return authorities.isPresent() ? "https://" + node : node.toString();
  }

  /** The settings with the CAs and the user. */
  public ClientSettings added(ClientSettings settings) {
    if (authorities.isEmpty()) return settings;
    ClientSettings encrypted = settings.with(Tls.trusting(authorities.get()));
    return user.isPresent() && secretFile.isPresent()
        ? encrypted.with(Credentials.read(user.get(), secretFile.get()))
        : encrypted;
  }
}
