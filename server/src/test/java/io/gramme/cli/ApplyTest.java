package io.gramme.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.Lists;
import io.gramme.cli.session.ConnectionOptions;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cluster.access.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Set-up files at a ring of five. An at sign stands for a name that only one run uses. */
@Tag("ports")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ApplyTest {

  private static final String SHOP =
      """
      types {
        @maps { datatype = map }
        @names { gramme_consistent = true }
        @docs { gramme_indexes { kind_bin = "/kind" } }
      }
      buckets {
        "@docs/my people" { gramme_expires_in = 1800, gramme_indexes { city_bin = "/city", age_int = "/age" } }
      }
      users {
        @shop { secret_file = first, from = ["10.1.0.0/16"], grants { "@docs/my people" = [get, put], @maps = [get] } }
      }
      """;

  @TempDir private static Path folder;
  private static LocalRing ring;
  private static int runs;

  private String name = "run" + ++runs + "-";

  /** A client that stops a command before, or after, the request with some number. */
  private record Interrupting(AtomicInteger left, boolean isSent) implements NodeClient {
    @Override
    public NodeClient with(ConnectionOptions options) {
      return this;
    }

    @Override
    public ObjectResponse exchange(String node, ObjectRequest request)
        throws NodeUnreachableException {
      if (request.method().equals("GET") || left.decrementAndGet() != 0)
        return LocalRing.CLIENT.exchange(node, request);
      if (isSent) LocalRing.CLIENT.exchange(node, request);
      throw new NodeUnreachableException("The connection has ended");
    }
  }

  @BeforeAll
  static void start() throws Exception {
    ring = LocalRing.create(folder, 5, 8, 3);
    for (String secret : List.of("first", "second", "third"))
      Files.writeString(folder.resolve(secret), Secret.create(new SecureRandom()));
  }

  @AfterAll
  static void stop() throws Exception {
    ring.stop();
  }

  private String saved(String text) throws IOException {
    return Files.writeString(folder.resolve("setup.conf"), text.replace("@", name)).toString();
  }

  private CommandRun run(String... words) {
    return CommandRun.at(ring.address(), "", words);
  }

  private CommandRun apply(String text, String... options) throws IOException {
    return run(
        Stream.concat(Stream.of("apply", saved(text)), Stream.of(options)).toArray(String[]::new));
  }

  private List<String> changes(String text, String... options) throws IOException {
    CommandRun run =
        apply(text, Stream.concat(Stream.of("--json"), Stream.of(options)).toArray(String[]::new));
    assertThat(run.exit()).as(run.toString()).isZero();
    return changesIn(run.out());
  }

  @Test
  void hasTheResultOfOneRunAfterThreeAtOnce() throws Exception {
    String file =
        saved(
            SHOP.replace(
                "users {", "users {\n@person { password_file = second, grants.any = [get] }"));
    List<CompletableFuture<CommandRun>> all =
        IntStream.range(0, 3)
            .mapToObj(member ->
                CompletableFuture.supplyAsync(
                    () -> CommandRun.at(ring.address(member), "", "apply", file)))
            .toList();
    for (CompletableFuture<CommandRun> each : all)
      assertThat(each.get().exit()).as("%s", each.get()).isZero();
    assertThat(run("apply", file).out()).contains("matches the file, after no changes");
  }

  @Test
  void keepsAnOwnValueThatEqualsThatOfTheType() throws Exception {
    assertThat(
            changes(
                "types.@t {}, buckets.\"@t/b\" { gramme_expires_in = 0, gramme_changes = false }"))
        .hasSize(2);
    changes("types.@t { gramme_expires_in = 60, gramme_changes = true }");
    JsonNode properties = ring.read("/types/" + name + "t/buckets/b/props").required("props");
    assertThat(properties.required("gramme_expires_in").asInt()).isZero();
    assertThat(properties.path("gramme_changes").asBoolean()).isFalse();
  }

  @Test
  void namesWhatStaysWithCommandsThatRemoveIt() throws Exception {
    changes(SHOP.replace("@docs {", "@docs { w = 3, gramme_changes = true,"));
    String less =
        """
        types.@docs {}
        buckets."@docs/my people" { gramme_indexes.city_bin = "/city" }
        users.@shop { secret_file = second, from = ["10.1.0.0/16"], grants."@docs/my people" = [get] }
        """;
    String out = apply(less).out();
    assertThat(out)
        .contains("w=3", "kind_bin", "age_int", "1800", "has put on", "second secret", "and more");
    for (String line : Lists.reverse(out.lines().filter(it -> it.startsWith("Beyond")).toList())) {
      CommandRun removal =
          run(line.replaceFirst(".*To remove it: \\S+ ", "").replace("'", "").split(" "));
      assertThat(removal.exit()).as("%s: %s", line, removal).isZero();
    }
    assertThat(apply(less).out()).contains("matches the file").doesNotContain("Beyond");
  }

  private List<String> changesIn(String json) throws IOException {
    return new ObjectMapper()
        .readTree(json)
        .required("changes")
        .valueStream()
        .map(it -> it.asText().replace(name, "@"))
        .toList();
  }

  /** The part of the printed set-up that has the name of this run. */
  private String printed() throws IOException {
    JsonNode all = new ObjectMapper().readTree(run("apply", "--print").out());
    return all.valueStream()
        .flatMap(JsonNode::propertyStream)
        .filter(each -> each.getKey().contains(name))
        .map(each -> each.toString().replace(name, "@"))
        .collect(Collectors.joining("\n"));
  }

  @Test
  @Order(1)
  void makesTheChangesOfItsDryRunOnce() throws Exception {
    List<String> planned = changes(SHOP, "--dry-run");
    assertThat(printed()).isEmpty();
    assertThat(changes(SHOP)).isEqualTo(planned).hasSize(9);
    ring.change(LocalRing.put("/types/" + name + "names/buckets/b/keys/k", "v"));
    for (String index : List.of("kind_bin", "city_bin"))
      assertThat(
              ring.get("/types/" + name + "docs/buckets/my+people/index/" + index + "/x").status())
          .isEqualTo(200);
    assertThat(changes(SHOP)).isEmpty();
    assertThat(changes(run("apply", "--print").out())).isEmpty();
    assertThat(printed())
        .isEqualTo(
            """
            @docs={"gramme_indexes":{"kind_bin":"/kind"}}
            @maps={"datatype":"map"}
            @names={"gramme_consistent":true}
            @docs/my%20people={"gramme_expires_in":1800,"gramme_indexes":{"age_int":"/age","city_bin":"/city","kind_bin":"/kind"}}
            @shop={"from":["10.1.0.0/16"],"grants":{"@docs/my%20people":["get","put"],"@maps":["get"]}}\
            """);
  }

  @Test
  @Order(2)
  void keepsWhatFileDoesNotNameAndChangesBucketWithKeys() throws Exception {
    changes(SHOP);
    String people = "/types/" + name + "docs/buckets/my+people";
    ring.change(LocalRing.json("PUT", people + "/keys/ann", "{'zip':'8000','city':'Bern'}"));
    changes(
        """
        types.@docs.gramme_indexes.size_int = "/size"
        buckets."@docs/my people" { w = 3, gramme_indexes.zip_bin = "/zip" }
        users.@shop.grants.@maps = [put]
        """);
    assertThat(ring.get(people + "/index/zip_bin/8000").text()).contains("ann");
    assertThat(printed())
        .contains(
            "city_bin",
            "{\"kind_bin\":\"/kind\",\"size_int\"",
            "1800",
            "\"w\":3",
            "@maps\":[\"get\",\"put\"]");
  }

  @ParameterizedTest
  @Order(3)
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          types.@maps.datatype = set                | 1 | should be set, but is map
          types.@maps.gramme_consistent = true      | 1 | gramme_consistent should be true
          types.@names.gramme_consistent = false    | 1 | but is true in the ring
          users.@shop.from = []                     | 1 | from should be []
          users.@shop.grants.sessions = [get]       | 1 | no type sessions. Did you mean default/sessions?
          types.@z.datatype = maps                  | 2 | datatype accepts one of
          types.@z.n_val = null                     | 2 | n_val accepts
          types.@names.n_val = 5                    | 2 | the N of its ring
          types.@maps.gramme_indexes.a_bin = "/a"   | 2 | gramme_indexes accepts
          buckets."default/@z".ttl = 5              | 2 | the nearest property is gramme_expires_in
          buckets."default/@z".w = 4                | 2 | w accepts 0 to 3
          buckets."default/@z".gramme_indexes.a = a | 2 | gramme_indexes accepts
          buckets."none/@z" {}                      | 2 | there is no type none
          users.@z {}                               | 2 | needs one of secret_file
          """)
  void changesNothingWhenOneLineIsWrong(String line, int exit, String sentence) throws Exception {
    name = "wrong-";
    changes(SHOP);
    String before = printed();
    CommandRun run = apply("types.@a {}\nusers.@a.secret_file = first\n" + line);
    assertThat(run.exit()).as(run.toString()).isEqualTo(exit);
    assertThat(run.err()).contains("setup.conf, line 3: ", sentence);
    assertThat(printed()).isEqualTo(before);
  }

  @Test
  @Order(4)
  void addsChangedSecretAndRejectsThirdBeforeAnyChange() throws Exception {
    changes("users.@a.secret_file = first");
    assertThat(apply("users.@a.secret_file = second", "--dry-run").out())
        .contains("does not compare the secret");
    assertThat(changes("users.@a.secret_file = second"))
        .containsExactly("add a secret to the user @a");
    assertThat(changes("users.@a.secret_file = second")).isEmpty();
    CommandRun third = apply("types.@a {}, users.@a.secret_file = third");
    assertThat(third.exit()).isOne();
    assertThat(third.toString())
        .contains("remove the older one")
        .doesNotContain(Files.readString(folder.resolve("third")));
    assertThat(printed()).doesNotContain("@a={}");
    assertThat(apply("users.@a.password_file = third").out()).contains("is not compared");
  }

  @Test
  @Order(5)
  void endsEqualAfterInterruptionAtEachChange() throws Exception {
    List<String> all = changes(SHOP);
    String whole = printed();
    for (int number = 1; number <= all.size(); number++) {
      name = "stopped" + number + "-";
      assertThat(interrupted(number, true, "0").exit()).isEqualTo(3);
      assertThat(changes(SHOP)).isEqualTo(all.subList(number, all.size()));
      assertThat(printed()).isEqualTo(whole);
    }
    for (boolean isSent : List.of(true, false)) {
      name = "lost" + isSent + "-";
      assertThat(changesIn(interrupted(7, isSent, "60").out())).isEqualTo(all);
    }
  }

  private CommandRun interrupted(int number, boolean isSent, String wait) throws IOException {
    NodeClient client = new Interrupting(new AtomicInteger(number), isSent);
    return CommandRun.with(
        client, ring.address(), "", "apply", saved(SHOP), "--json", "--wait", wait);
  }

  @Test
  @Order(6)
  void removesEmptyPropertyWithoutEffect() throws Exception {
    String props = "/buckets/" + name + "/props";
    assertThat(run("props", name, "ttl=1800", "rw=1", "backend=x").err()).contains("no effect");
    String encoded = Base64.getUrlEncoder().withoutPadding().encodeToString(name.getBytes(UTF_8));
    ring.change(
        LocalRing.json(
            "PUT",
            "/admin/restore/properties?type=default&bucket=" + encoded,
            "{'props':{'ttl':1800,'rw':1,'backend':'x'}}"));
    assertThat(changes(run("apply", "--print").out())).isEmpty();
    assertThat(run("props", name, "ttl=", "rw=", "other="))
        .isEqualTo(new CommandRun(0, "Changed.\n", ""));
    String empty = "buckets.\"default/@\" { backend = \"\", precommit = \"\" }";
    assertThat(changes(empty)).hasSize(1);
    assertThat(changes(empty)).isEmpty();
    assertThat(ring.get(props).text())
        .doesNotContain("ttl", "other", "\"backend\":")
        .contains("\"rw\":\"quorum\"");
    LocalRing.until(() -> !ring.get("/admin/overview").text().contains("no effect"));
    assertThat(run("props", name, "w=").exit()).isEqualTo(2);
  }

  @Test
  @Order(7)
  void grantWarnsOfUnknownTypeAndNamesAccessThatIsOff() throws Exception {
    assertThat(apply("users.@.secret_file = first").out()).contains("Access is off");
    assertThat(run("grant", name, "get", "on", "sessions").err())
        .contains(
            "Warning: there is no type sessions. Did you mean default/sessions?\n",
            "Access is off");
    assertThat(run("grant", name, "get", "on", "default/sessions").err()).doesNotContain("Warning");
  }

  @Test
  @Order(8)
  void claimsNothingAtNodeThatIsCutOff() throws Exception {
    String file = saved("buckets.\"default/@\".w = 1");
    ring.separate(4, 0, 1, 2, 3);
    String node = ring.address(4);
    LocalRing.until(() -> CommandRun.at(node, "", "types").err().contains("cut off"));
    LocalRing.until(() -> CommandRun.at(node, "", "user", "list").err().contains("cut off"));
    assertThat(CommandRun.at(node, "", "apply", file, "--wait", "0").exit()).isEqualTo(3);
    assertThat(CommandRun.at(node, "{}", "apply", "-", "--wait", "0").exit()).isEqualTo(3);
    assertThat(CommandRun.at(node, "", "apply", "--print").exit()).isEqualTo(3);
    assertThat(ring.read(4, "/admin/bucket-types").toString()).doesNotContain(name);
    ring.separate(4);
    ring.awaitSettled();
  }

  @Test
  @Order(9)
  void appliesWithOneMemberDown() throws Exception {
    ring.stop(4);
    assertThat(changes(SHOP)).hasSize(9);
    ring.change(LocalRing.put("/types/" + name + "names/buckets/b/keys/k", "v"));
    assertThat(changes("buckets.\"default/@\" { n_val = 1, gramme_indexes.a_bin = \"/a\" }"))
        .hasSize(2);
  }
}
