package io.gramme.cli;

import static io.gramme.cli.LocalRing.json;
import static io.gramme.cli.LocalRing.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.access.Secret;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A mirror between two rings with different CAs, whose users have the documented permissions. */
@Tag("security")
class SecuredMirrorTest {

  private static final String OF_BOTH = "get,index,list_buckets,get_bucket,get_bucket_type,observe";

  @TempDir Path folder;

  private final List<LocalRing> rings = new ArrayList<>();

  /** A ring at the level {@code enforce}, with the users {@code admin} and {@code mirror}. */
  private record Secured(String address, Path authority, Path secret) {

    CommandRun run(String command) {
      String login = " --ca %s --user admin --secret-file %s".formatted(authority, secret);
      return CommandRun.at(address, "", (command + login).split(" "));
    }

    String succeed(String command) {
      CommandRun run = run(command);
      assertThat(run.exit()).as("%s: %s", command, run).isZero();
      return run.out();
    }

    String options(String prefix) {
      return " %1$sca %2$s %1$suser mirror %1$ssecret-file %3$s"
          .formatted(prefix, authority, secret);
    }
  }

  private Secured secured(String name, TestCertificates certificates, String permissions)
      throws Exception {
    String settings = certificates.ofNode("ann");
    LocalRing ring = LocalRing.create(folder.resolve(name), 1, 4, 1, settings);
    rings.add(ring);
    String secret = Secret.create(new SecureRandom());
    for (String user : List.of("admin", "mirror"))
      ring.change(
          json("POST", "/admin/users", "{'name':'%s','secret':'%s'}".formatted(user, secret)));
    Secured secured =
        new Secured(
            ring.address(),
            Path.of(settings.split("\"")[1], "ca.pem"),
            Files.writeString(folder.resolve(name + ".secret"), secret));
    secured.succeed(
        "grant admin secure,observe,get,put,set_bucket,set_bucket_type,get_bucket,get_bucket_type on any");
    secured.succeed("grant mirror " + OF_BOTH + "," + permissions + " on any");
    for (String step : List.of("clients require", "access watch", "access enforce"))
      until(() -> secured.run("secure " + step + " --force").exit() == 0);
    return secured;
  }

  @AfterEach
  void stop() throws Exception {
    for (LocalRing ring : rings) ring.stop();
  }

  @Test
  void copiesComparesAndEnds() throws Exception {
    Secured source = secured("source", TestCertificates.shared(), "list_keys");
    Secured target =
        secured(
            "target",
            TestCertificates.create(folder.resolve("ca")),
            "operate,put,set_bucket,set_bucket_type");
    source.succeed("types create shop gramme_changes=true");
    source.succeed("put --type shop b/k value");
    String rings =
        "mirror --from %s --into %s --state %s"
            .formatted(source.address(), target.address(), folder.resolve("state"));
    String mirror = rings + source.options("--from-") + target.options("--");

    assertThat(run(rings + target.options("--") + " --once").err()).contains("--from-ca");
    assertThat(run(rings + target.options("--from-") + " --once").exit()).isEqualTo(3);
    for (String command :
        List.of(
            mirror + " --once",
            mirror + " --verify",
            mirror + " --once --resync",
            "mirror status --node " + target.address() + target.options("--"),
            "mirror end --node " + target.address() + target.options("--"))) {
      CommandRun run = run(command);
      assertThat(run.exit()).as("%s: %s", command, run).isZero();
    }
    assertThat(target.succeed("get --type shop b/k --json")).contains("value");
  }

  private static CommandRun run(String command) {
    return CommandRun.at("unused:1", "", command.split(" "));
  }
}
