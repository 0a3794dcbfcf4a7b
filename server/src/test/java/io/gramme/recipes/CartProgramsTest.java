package io.gramme.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.LocalRing;
import io.gramme.cli.SecuredRing;
import io.gramme.cli.TestCertificates;
import io.gramme.recipes.DyingNodes.Moment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The carts in Python and JavaScript write once when a node dies, and log in over TLS. */
@Tag("ports")
class CartProgramsTest {

  private static final String CARTS = "/types/siblings/buckets/carts/keys/";

  @TempDir static Path directory;
  private static LocalRing ring;

  enum Program {
    PYTHON("python3", "cart.py"),
    JAVASCRIPT("node", "cart.mjs");

    private final String runtime;
    private final String file;

    Program(String runtime, String file) {
      this.runtime = runtime;
      this.file = file;
    }

    /** Adds tea, and returns the exit code and the output. */
    String addTea(String nodes, String customer, Map<String, String> variables) throws Exception {
      var command =
          new ProcessBuilder(runtime, "../examples/clients/" + file, nodes, customer, "tea");
      command.environment().putAll(variables);
      Process process = command.redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
      return process.waitFor() + " " + output;
    }
  }

  @BeforeAll
  static void start() throws Exception {
    ring = LocalRing.create(directory.resolve("ring"), 3, 8, 3);
  }

  @AfterAll
  static void stop() throws Exception {
    ring.stop();
  }

  /** A write that took effect twice would leave two siblings. */
  @ParameterizedTest
  @EnumSource
  void writesOnceWhenNodeDiesAtEitherRequest(Program program) throws Exception {
    for (Moment moment : Moment.values())
      for (int request = 1; request <= 2; request++)
        try (DyingNodes nodes = new DyingNodes(ring, request, moment)) {
          String customer = program + "-" + moment + request;
          assertThat(program.addTea(String.join(",", nodes.addresses()), customer, Map.of()))
              .isEqualTo("0 tea");
          assertThat(nodes.hasDeath()).isTrue();
          assertHasOnly(customer, "[\"tea\"]");
        }
  }

  @ParameterizedTest
  @EnumSource
  void takesTheTimeThatANodeRequires(Program program) throws Exception {
    String customer = program + "-ahead";
    String ahead = (System.currentTimeMillis() + 30_000) + "000 a corrected";
    ring.change(LocalRing.put(CARTS + customer, "[]").with("X-Gramme-Write", ahead));
    assertThat(program.addTea(ring.address(), customer, Map.of())).isEqualTo("0 tea");
    assertHasOnly(customer, "[\"tea\"]");
  }

  @Test
  void logInOverTls() throws Exception {
    SecuredRing secured =
        SecuredRing.create(
            directory.resolve("secured"), TestCertificates.shared(), "shop", "get,put");
    try {
      for (Program program : Program.values()) {
        String secret = Files.readString(secured.secret());
        assertThat(program.addTea(secured.address(), program.name(), login(secured, secret)))
            .isEqualTo("0 tea");
        assertThat(secured.succeed("get --json --type siblings carts/" + program)).contains("tea");
        assertThat(program.addTea(secured.address(), "stranger", login(secured, "wrong")))
            .startsWith("1 ")
            .contains("401");
      }
    } finally {
      secured.ring().stop();
    }
  }

  private static Map<String, String> login(SecuredRing secured, String secret) {
    return Map.of(
        "GRAMME_CA",
        secured.authority().toString(),
        "GRAMME_USER",
        "shop",
        "GRAMME_SECRET",
        secret);
  }

  private static void assertHasOnly(String customer, String cart) throws Exception {
    assertThat(new String(ring.get(CARTS + customer + "?r=all").body(), UTF_8))
        .as(customer)
        .isEqualTo(cart);
  }
}
