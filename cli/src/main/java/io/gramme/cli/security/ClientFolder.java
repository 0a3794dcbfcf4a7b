package io.gramme.cli.security;

import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.config.TextFile;
import io.gramme.documents.Documents;
import io.gramme.documents.TrustedAuthorities;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.OwnerOnly;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/** The folder of {@code user add --out}, with all that a client needs. It can be moved. */
record ClientFolder(Path folder) {

  private static final String SECRET = "secret";

  private static final String VARIABLES =
      """
      # For bash and zsh: source this file.
      gramme_folder=$(cd -- "$(dirname -- "${BASH_SOURCE:-$0}")" >/dev/null && pwd)
      export GRAMME_NODE='%s' GRAMME_USER='%s'
      export GRAMME_CA="$gramme_folder/ca.pem" GRAMME_SECRET_FILE="$gramme_folder/secret"
      unset gramme_folder
      """;

  /**
   * Writes the files before the user exists, so that no user has a lost secret.
   *
   * @return the response that has prevented it, or a successful one
   */
  NodeResponse write(NodeSession session, String user, String secret)
      throws NodeUnreachableException {
    if (Files.exists(folder.resolve(SECRET)))
      throw new IllegalArgumentException(
          folder.resolve(SECRET) + " exists, and may be in use. Name another folder");
    NodeResponse authorities = session.get(RingKeyCommands.CA);
    if (!authorities.isDone()) return authorities;
    NodeResponse members = session.get("/admin/members");
    if (!members.isDone()) return members;
    String nodes =
        members
            .tree()
            .valueStream()
            .map(member -> member.path("http").asText())
            .filter(address -> !address.isEmpty())
            .map(address -> "https://" + address)
            .collect(Collectors.joining(","));
    try {
      if (!Files.isDirectory(folder)) OwnerOnly.createDirectory(folder);
      file("ca.pem").replace(Documents.read(authorities.tree(), TrustedAuthorities.class).pem());
      OwnerOnly.shareForReading(file("ca.pem").path());
      file("env").replace(VARIABLES.formatted(quoted(nodes), quoted(user)));
      file(SECRET).replace(secret + "\n");
      return authorities;
    } catch (IOException e) {
      throw new IllegalArgumentException(
          folder + " cannot be written: " + TextFile.cause(folder, e), e);
    }
  }

  private static String quoted(String text) {
    return text.replace("'", "'\\''");
  }

  /** The node has refused the user, so the secret is not valid. */
  void discardSecret() {
    try {
      Files.deleteIfExists(folder.resolve(SECRET));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private DurableFile file(String name) {
    return new DurableFile(folder.resolve(name));
  }
}
