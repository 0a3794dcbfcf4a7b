package io.gramme.cli;

import static io.gramme.cli.LocalRing.json;
import static io.gramme.cli.LocalRing.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.access.Secret;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;

/**
 * A ring of one node at the level {@code enforce}, with the user {@code admin} and another one.
 *
 * @param secret the file with the secret of both users
 */
public record SecuredRing(LocalRing ring, Path authority, Path secret) {

  /** Creates the ring. The user has these permissions everywhere. */
  public static SecuredRing create(
      Path folder, TestCertificates certificates, String user, String permissions)
      throws Exception {
    String settings = certificates.ofNode("ann");
    LocalRing ring = LocalRing.create(folder, 1, 4, 1, settings);
    String secret = Secret.create(new SecureRandom());
    for (String name : List.of("admin", user))
      ring.change(
          json("POST", "/admin/users", "{'name':'%s','secret':'%s'}".formatted(name, secret)));
    SecuredRing secured =
        new SecuredRing(
            ring,
            Path.of(settings.split("\"")[1], "ca.pem"),
            Files.writeString(folder.resolve("secret"), secret));
    secured.succeed(
        "grant admin secure,observe,get,put,set_bucket,set_bucket_type,get_bucket,get_bucket_type on any");
    secured.succeed("grant %s %s on any".formatted(user, permissions));
    for (String step : List.of("clients require", "access watch", "access enforce"))
      until(() -> secured.run("secure " + step + " --force").exit() == 0);
    return secured;
  }

  public String address() {
    return ring.address();
  }

  private CommandRun run(String command) {
    return CommandRun.at(address(), "", (command + options("--", "admin")).split(" "));
  }

  /** Runs a command as {@code admin}, and returns its output. */
  public String succeed(String command) {
    CommandRun run = run(command);
    assertThat(run.exit()).as("%s: %s", command, run).isZero();
    return run.out();
  }

  /** The options with which a user logs in, each with a prefix such as {@code --}. */
  String options(String prefix, String user) {
    return " %1$sca %2$s %1$suser %3$s %1$ssecret-file %4$s"
        .formatted(prefix, authority, user, secret);
  }
}
