package io.gramme.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRunner;
import io.gramme.cli.session.Credentials;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("cluster")
class AccessCommandsTest {

  private static final String CA = "GET h1:8098/admin/security/ca";
  private static final String LEVELS =
      """
      {"nodes":"speak","clients":"accept","access":"off",
       "members":[
        {"node":"n1","reachable":true,"level":"speak","encrypted_peers":1,"peers":2,
         "refusals_since":"2026-12-23T10:00:00Z",
         "certificate":{"name":"gramme:node:n1","expires":"2027-12-23T10:00:00Z"}},
        {"node":"n3","reachable":false}],
       "next":{
        "nodes":{"level":"require","blocked_by":["n3 has no certificate","n3 is unreachable"]},
        "clients":{"level":"require","blocked_by":["n3 has no certificate"]},
        "access":{"level":"watch","blocked_by":[]}},
       "plain_requests":{"last_hour":12,"addresses":["10.0.0.5","10.0.0.6"]},
       "refusals_last_hour":3}\
      """;

  private static final String SECRET = "[A-Za-z0-9_-]{43}";

  private static final String CHANGE_ID = ",\"change_id\":\"[0-9a-f]{16}\"";

  private final CommandRunner runner = new CommandRunner();

  /** The secret in all requests of the command. */
  private String sentSecret() {
    assertThat(Set.copyOf(runner.nodes.requests())).hasSize(1);
    return runner.nodes.requests().get(0).replaceFirst(".*\"secret\":\"(" + SECRET + ")\".*", "$1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "secure nodes speak | security {\"nodes\":\"speak\"}",
        "secure clients require | security {\"clients\":\"require\"}",
        "secure access enforce --force | security {\"access\":\"enforce\",\"force\":true}",
        "user add shop | users {\"name\":\"shop\",\"from\":[],\"secret\":\"...\"}",
        "user add shop --from 10.1.0.0/16 fe80::/10"
            + " | users {\"name\":\"shop\",\"from\":[\"10.1.0.0/16\",\"fe80::/10\"],"
            + "\"secret\":\"...\"}",
        "user remove shop | users/remove {\"name\":\"shop\"}",
        "user secret shop | users/secrets {\"name\":\"shop\",\"secret\":\"...\"}",
        "user secret shop --remove-older | users/secrets/remove {\"name\":\"shop\"}",
        "grant shop get,riak_kv.put on siblings/carts* | grants"
            + " {\"user\":\"shop\",\"on\":\"siblings/carts*\","
            + "\"permissions\":[\"get\",\"riak_kv.put\"]}",
        "revoke shop put on any | grants/revoke"
            + " {\"user\":\"shop\",\"on\":\"any\",\"permissions\":[\"put\"]}"
      })
  void sendsChange(String command, String request) {
    String path = request.substring(0, request.indexOf(' '));
    runner.nodes.respond("POST h1:8098/admin/" + path, 200, "{\"name\":\"shop\"}");
    assertThat(runner.run(command.split(" "))).as(runner.err()).isZero();
    assertThat(runner.nodes.requests())
        .map(sent -> sent.replaceFirst(CHANGE_ID, ""))
        .map(sent -> sent.replaceFirst("\"" + SECRET + "\"", "\"...\""))
        .containsExactly("POST h1:8098/admin/" + request);
  }

  @Test
  void showsLevelsWithMembersThatBlockTheNextOne() {
    runner.nodes.respond("GET h1:8098/admin/security", 200, LEVELS);
    runner.nodes.respond(CA, 200, "{\"fingerprints\":[\"ab12\"]}");
    assertThat(runner.run("secure")).isZero();
    assertThat(runner.out())
        .isEqualTo(
            """
                     level   next     blocked by
            nodes    speak   require  n3 has no certificate; n3 is unreachable
            clients  accept  require  n3 has no certificate
            access   off     watch    -

            node  reachable  level  certificate     expires               encrypted
            n1    yes        speak  gramme:node:n1  2027-12-23T10:00:00Z  1 of 2
            n3    NO         -      -               -                     -
            Requests without TLS in the last hour: 12, from 10.0.0.5, 10.0.0.6
            Requests that access enforce rejects, in the last hour: 3. The audit log lists them.
            Counted since 2026-12-23T10:00:00Z by n1, and not by n3.
            SHA-256 of the CA: ab12
            Next: scripts/gramme secure access watch
            """);
  }

  @Test
  void proposesCertificatesWhenNoMemberHasOne() {
    runner.nodes.respond(CA, 409, "{\"refused\":[\"this node has no certificate\"]}");
    runner.nodes.respond(
        "GET h1:8098/admin/security",
        200,
        "{\"nodes\":\"off\",\"clients\":\"accept\",\"access\":\"off\",\"members\":[{\"node\":\"n1\","
            + "\"reachable\":true,\"level\":\"off\"}]}");
    assertThat(runner.run("secure")).isZero();
    assertThat(runner.out())
        .endsWith("Next: give all nodes one gramme.tls.ring-key-file, and restart them in turn.\n");
  }

  @Test
  void showsSecretOnceInItsOwnLine() {
    runner.nodes.respond("POST h1:8098/admin/users", 200, "{\"name\":\"shop\"}");
    assertThat(runner.run("user", "add", "shop")).isZero();
    assertThat(runner.out().lines()).containsOnlyOnce(sentSecret());
  }

  /** The node can have stored the user. The command repeats the request with the same secret. */
  @ParameterizedTest
  @ValueSource(strings = {"user add shop", "user secret shop", "user add shop --json"})
  void showsSecretWhenNodeDoesNotConfirm(String command) {
    runner.nodes.rejectAll(503, "node n3 did not respond in time");
    assertThat(runner.run(command.split(" "))).isEqualTo(3);
    assertThat(runner.out()).contains(sentSecret());
    assertThat(runner.err()).contains("node n3 did not respond").doesNotContain("not valid");
    assertThat(runner.nodes.requests()).hasSize(5);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "user add shop",
        "user remove shop",
        "user secret shop",
        "grant shop get on any",
        "revoke shop get on any"
      })
  void repeatsChangeWithOneIdPerCommand(String command) {
    runner.nodes.rejectAll(503, "node n3 did not respond in time");
    runner.run(command.split(" "));
    runner.run(command.split(" "));
    assertThat(runner.nodes.requests())
        .hasSize(10)
        .allSatisfy(sent -> assertThat(sent).containsPattern(CHANGE_ID));
    assertThat(Set.copyOf(runner.nodes.requests())).hasSize(2);
  }

  @Test
  void showsSecretWhenNodeDoesNotRespond() {
    assertThat(runner.run("user", "add", "shop", "--json")).isEqualTo(3);
    assertThat(runner.out()).contains("\"secret\" : \"" + sentSecret());
  }

  @Test
  void reportsThatSecretOfRefusedCommandIsNotValid() {
    runner.nodes.respond(
        "POST h1:8098/admin/users", 409, "{\"refused\":[\"there is a user shop\"]}");
    assertThat(runner.run("user", "add", "shop")).isEqualTo(1);
    assertThat(runner.err()).contains("not valid", "there is a user shop");
    assertThat(runner.run("user", "add", "shop", "--json")).isEqualTo(1);
    assertThat(runner.out()).doesNotContain("\"secret\"");
  }

  @Test
  void showsUsersWithTheirGrants() {
    runner.nodes.respond(
        "GET h1:8098/admin/users",
        200,
        "{\"users\":[{\"name\":\"idle\",\"from\":[],\"secrets\":0,\"password\":true,\"grants\":[]},"
            + "{\"name\":\"shop\",\"from\":[\"10.1.0.0/16\"],\"secrets\":1,\"password\":false,"
            + "\"grants\":[{\"permissions\":[\"get\",\"put\"],\"on\":\"siblings/carts*\"},"
            + "{\"permissions\":[\"get\"],\"on\":\"any\"}]}]}");
    assertThat(runner.run("user", "list")).isZero();
    assertThat(runner.out())
        .isEqualTo(
            """
            user  from         secrets  password  permissions  on
            idle  -            0        yes       -            -
            shop  10.1.0.0/16  1        no        get,put      siblings/carts*
                                                  get          any
            """);
  }

  @Test
  void readsPasswordFromFileAndInput(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("password"), "a: b \n");
    runner.nodes.respond("POST h1:8098/admin/users", 200, "{\"name\":\"shop\"}");
    assertThat(runner.run("user", "add", "shop", "--password-file", file.toString())).isZero();
    assertThat(runner.withInput("c\n").run("user", "add", "shop", "--password-file", "-")).isZero();
    assertThat(runner.nodes.requests())
        .map(sent -> sent.replaceFirst(CHANGE_ID, ""))
        .containsExactly(
            "POST h1:8098/admin/users {\"name\":\"shop\",\"from\":[],\"password\":\"a: b \"}",
            "POST h1:8098/admin/users {\"name\":\"shop\",\"from\":[],\"password\":\"c\"}");
    Files.writeString(file, "a\nb\n");
    assertThat(runner.run("user", "add", "shop", "--password-file", file.toString())).isEqualTo(2);
    assertThat(runner.err()).contains("ends with a space", "one line with the secret, and has 2");
  }

  private int addUser(Path folder, String password, String encoding) throws IOException {
    Path file = Files.writeString(folder.resolve("password"), password, Charset.forName(encoding));
    runner.nodes.respond("POST h1:8098/admin/users", 200, "{\"name\":\"shop\"}");
    return runner.run("user", "add", "shop", "--password-file", file.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void readsPasswordAsItIsSaved(String encoding, @TempDir Path folder) throws IOException {
    for (String text : List.of("süß", "\uFEFFsüß\r\n", "\nsüß\n \n\n", "süß\r"))
      assertThat(addUser(folder, text, encoding)).as(runner.err()).isZero();
    assertThat(runner.nodes.requests()).hasSize(4).allMatch(sent -> sent.contains(":\"süß\""));
  }

  @Test
  void refusesPasswordOfAnotherEncoding(@TempDir Path folder) throws IOException {
    assertThat(addUser(folder, "süß\n", "ISO-8859-1")).isEqualTo(2);
    assertThat(runner.err()).contains("password is not UTF-8");
    assertThat(runner.nodes.requests()).isEmpty();
  }

  @Test
  void removesSpacesAroundSecret(@TempDir Path folder) throws IOException {
    String secret = "s".repeat(43);
    Path file = Files.writeString(folder.resolve("secret"), " " + secret + " \t\n");
    assertThat(Credentials.read("shop", Optional.of(file.toString())).secret()).isEqualTo(secret);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "secure nodes",
        "secure --force",
        "secure ring require",
        "user",
        "user add",
        "user list shop",
        "user dance shop",
        "user remove shop --from 10.0.0.0/8",
        "user add shop --remove-older",
        "grant shop get any",
        "grant shop get at any"
      })
  void returnsTwoWhenArgumentsAreInvalid(String command) {
    assertThat(runner.run(command.split(" "))).isEqualTo(2);
    assertThat(runner.nodes.requests()).isEmpty();
  }
}
