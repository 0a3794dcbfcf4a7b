package io.gramme.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRun;
import io.gramme.cluster.tls.RingKey;
import io.gramme.process.WholeNode;
import io.gramme.storage.files.DurableFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The modules for Python and JavaScript at a closed ring, with the folder of {@code user add}. */
@Tag("ports")
class ExampleLoginTest {

  @TempDir static Path directory;
  private static WholeNode node;

  @BeforeAll
  static void start() throws Exception {
    new DurableFile(directory.resolve("key")).replace(RingKey.create().text() + "\n");
    String settings = "gramme { open = false, tls.ring-key-file = \"%s/key\" }";
    node = WholeNode.withoutRing(directory.resolve("data"), settings.formatted(directory));
    operate("create");
    operate("user add shop --out " + directory.resolve("shop"));
    operate("grant shop get,put on any");
  }

  @AfterAll
  static void stop() throws Exception {
    node.stop();
  }

  @ParameterizedTest
  @EnumSource
  void logsInWithTheFileEnv(Language language) throws Exception {
    assertThat(language.run(sourced(), "cart", language.name(), "tea")).isEqualTo("0 tea");
    assertThat(operate("get --json --type siblings carts/" + language)).contains("tea");
  }

  /** The file has a scheme before each member. One scheme is enough, and a user implies it. */
  @ParameterizedTest
  @EnumSource
  void usesTlsForAllNodesOfList(Language language) throws Exception {
    String down = "127.0.0.1:" + WholeNode.freePort();
    for (String list : new String[] {"https://%s,https://%s", "https://%s,%s", "%s,%s"})
      assertThat(cartWith(language, "GRAMME_NODE", list.formatted(down, node.address())))
          .isEqualTo("0 jam");
  }

  @ParameterizedTest
  @EnumSource
  void reportsWrongSecret(Language language) throws Exception {
    Path wrong = Files.writeString(directory.resolve("wrong"), "wrong");
    assertThat(cartWith(language, "GRAMME_SECRET_FILE", wrong.toString())).contains("Error: 401");
  }

  @ParameterizedTest
  @EnumSource
  void sendsNoSecretInPlainTextOrToNodeOfUnknownCa(Language language) throws Exception {
    assertThat(cartWith(language, "GRAMME_NODE", "http://" + node.address()))
        .contains("Error: GRAMME_USER needs https");
    assertThat(cartWith(language, "GRAMME_CA", "")).containsPattern("Unavailable.*certificate");
  }

  /** Adds to a cart with another value of one variable. */
  private static String cartWith(Language language, String variable, String value)
      throws Exception {
    Map<String, String> variables = sourced();
    variables.put(variable, value);
    return language.run(variables, "cart", "bob", "jam");
  }

  private static Map<String, String> sourced() throws Exception {
    var bash = new ProcessBuilder("bash", "-c", "source shop/env && env -0");
    bash.environment().keySet().retainAll(Set.of("PATH"));
    byte[] output = bash.directory(directory.toFile()).start().getInputStream().readAllBytes();
    Map<String, String> variables = new HashMap<>();
    for (String entry : new String(output, UTF_8).split("\0"))
      if (entry.startsWith("GRAMME_")) variables.put(entry.split("=")[0], entry.split("=", 2)[1]);
    assertThat(variables).containsEntry("GRAMME_NODE", "https://" + node.address());
    return variables;
  }

  private static String operate(String command) {
    String words = command + " --ring-key-file " + directory.resolve("key");
    CommandRun run = CommandRun.at(node.address(), "", words.split(" "));
    assertThat(run.exit()).as("%s: %s", command, run).isZero();
    return run.out();
  }
}
