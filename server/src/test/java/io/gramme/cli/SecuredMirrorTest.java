package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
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

  private SecuredRing secured(String name, TestCertificates certificates, String permissions)
      throws Exception {
    SecuredRing secured =
        SecuredRing.create(
            folder.resolve(name), certificates, "mirror", OF_BOTH + "," + permissions);
    rings.add(secured.ring());
    return secured;
  }

  @AfterEach
  void stop() throws Exception {
    for (LocalRing ring : rings) ring.stop();
  }

  @Test
  void copiesComparesAndEnds() throws Exception {
    SecuredRing source = secured("source", TestCertificates.shared(), "list_keys");
    SecuredRing target =
        secured(
            "target",
            TestCertificates.create(folder.resolve("ca")),
            "operate,put,set_bucket,set_bucket_type");
    source.succeed("types create shop gramme_changes=true");
    source.succeed("put --type shop b/k value");
    String rings =
        "mirror --from %s --into %s --state %s"
            .formatted(source.address(), target.address(), folder.resolve("state"));
    String mirror = rings + source.options("--from-", "mirror") + target.options("--", "mirror");

    assertThat(run(rings + target.options("--", "mirror") + " --once").err()).contains("--from-ca");
    assertThat(run(rings + target.options("--from-", "mirror") + " --once").exit()).isEqualTo(3);
    for (String command :
        List.of(
            mirror + " --once",
            mirror + " --verify",
            mirror + " --once --resync",
            "mirror status --node " + target.address() + target.options("--", "mirror"),
            "mirror end --node " + target.address() + target.options("--", "mirror"))) {
      CommandRun run = run(command);
      assertThat(run.exit()).as("%s: %s", command, run).isZero();
    }
    assertThat(target.succeed("get --type shop b/k --json")).contains("value");
  }

  private static CommandRun run(String command) {
    return CommandRun.at("unused:1", "", command.split(" "));
  }
}
