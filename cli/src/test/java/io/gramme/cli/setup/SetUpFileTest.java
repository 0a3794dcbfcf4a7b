package io.gramme.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.cli.terminal.Console;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.config.TextFile;
import io.gramme.core.model.Blob;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SetUpFileTest {

  private static final String SECRET = "aB3-".repeat(10) + "xyz";
  private static final String HOCON =
      """
      # Städte
      types { maps { datatype = map } }
      buckets {
        "default/Zürich%20😀" { gramme_expires_in = 1800, gramme_indexes { city_bin = "/city" } }
      }
      users.shop { secret_env = SHOP, from = ["10.1.0.0/16"], grants { maps = [get, put] } }
      """;
  private static final String JSON =
      """
      {
        "types": {"maps":
          {"datatype": "map"}},
        "buckets": {"default/Z%C3%BCrich 😀": {
          "gramme_expires_in": 1800, "gramme_indexes": {"city_bin": "\\/city"}}},
        "users": {"shop": {"secret_env": "SHOP", "from": [
          "10.1.0.0/16"
        ], "grants": {"maps": ["get", "put"]}}}
      }
      """;

  @TempDir private Path folder;

  private SetUpFile read(byte[] bytes) {
    return new SetUpFile(
        new TextFile("f", Blob.wrap(bytes)),
        new Logins(folder, Map.of("SHOP", SECRET + "\n", "SHORT", "hunter2"), Console.silent()));
  }

  private SetUpFile read(String text) {
    return read(text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void rejectsMoreEntriesThanRingHas() {
    StringBuilder types = new StringBuilder("types {\n");
    StringBuilder grants = new StringBuilder("users.shop.grants {\n");
    for (int i = 0; i < 10_000; i++) {
      types.append("t" + i + " {}\n");
      grants.append("t" + i + " = [get]\n");
    }
    assertThatThrownBy(() -> read(types + "default { r = 1 } }"))
        .hasMessageContaining("10001 types and buckets with properties, and a ring at most 10000");
    assertThatThrownBy(() -> read(grants + "}")).hasMessageContaining("10001 users and grants");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void readsFileAsEditorsSaveIt(String encoding) {
    for (String text : List.of(HOCON, JSON))
      for (String mark : List.of("", "\uFEFF"))
        for (String end : List.of("\n", "\r\n", "\r", " \t\n\n")) {
          SetUpFile file =
              read((mark + text.replace("\n", end)).getBytes(Charset.forName(encoding)));
          assertThat(file.schema().properties())
              .isEqualTo(
                  Map.of(
                      Scope.ofType("maps"),
                      Map.of("datatype", "map"),
                      new Scope("default", Blob.utf8("Zürich 😀")),
                      Map.of(
                          "gramme_expires_in",
                          1800,
                          "gramme_indexes",
                          Map.of("city_bin", "/city"))));
          assertThat(file.users().get(0).login()).contains(new Logins.Login(true, SECRET));
        }
  }

  @Test
  void acceptsOtherEncodingOnlyInComments() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(HOCON.getBytes(StandardCharsets.ISO_8859_1)))
        .withMessageStartingWith("f, line 4: the text is not UTF-8");
  }

  @Test
  void mergesObjectsOfJoinedFiles() {
    assertThat(read("types { a {} }\n\uFEFFtypes { b {} }\ntypes.a.w = 1").schema().properties())
        .isEqualTo(Map.of(Scope.ofType("a"), Map.of("w", 1), Scope.ofType("b"), Map.of()));
  }

  @Test
  void findsSecretBesideTheFile() throws IOException {
    Files.writeString(folder.resolve("shop.secret"), "\uFEFF" + SECRET + "\r\n");
    assertThat(read("users.shop.secret_file = shop.secret").users().get(0).login())
        .contains(new Logins.Login(true, SECRET));
  }

  /** A semicolon stands for the end of a line, and an at sign for the secret. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ;type { a {} }                                   | 2: there is no field type here
          types {;a { w = 1;w = 2 } }                      | 3: w stands in line 2 too
          {"types":{"a":{"w":1,;"w":2}}}                   | 2: w stands in line 1 too
          types.a.w = 1;types { "a" { w = 2 } }            | 2: w stands in line 1 too
          types.a { w = 1 };types = null                   | 2: types stands in line 1 too
          users.a.grants { any = [get];any = [put] }       | 2: any stands in line 1 too
          buckets {;“default/a” {} }                       | 2: write " in place of “
          buckets {;'default/a' {} }                       | 2: write " in place of '
          buckets { default/a\u200B {} }                   | 1: remove the invisible character U+200B
          types:;  maps:;    datatype: map                 | 1: this looks like YAML
          ---;types: {}                                    | 1: this looks like YAML
          ;include "other.conf"                            | 2: a set-up has no includes
          include # why;required(file("other.conf"))       | 1: a set-up has no includes
          users.a.secret_env = ${SHOP}                     | 1: a set-up has no substitutions
          users.a.from += "::1"                            | 1: a set-up has no substitutions
          types {;a {;}                                    | 3:
          types {;a = null }                               | 2: a needs fields in braces
          types.a.datatype = ""                            | 1: datatype is empty
          types { "a b" {} }                               | 1: the name of a type has
          buckets {;people {} }                            | 2: the bucket people lacks its type
          buckets { "default/a*" {} }                      | 1: a bucket is TYPE/BUCKET
          buckets { "default/a+b" {} }                     | 1: write %2B for a plus
          buckets { "default/a" {};"default/%61" {} }      | 1: the file has this bucket in two
          buckets { default/a.b {} }                       | 1: b is no property with fields
          users.operator {}                                | 1: the name of a user has
          users.a {;secret = "@" }                         | 2: there is no field secret here
          users.a.secret_env = "@"                         | 1: secret_env names where the secret is
          users.a.secret_env = "$SHOP"                     | 1: secret_env is the name of a variable
          users.a.secret_env = UNSET                       | 1: the variable UNSET is not set
          users.a.secret_env = SHORT                       | 1: a secret has 43
          users.a.secret_file = missing                    | 1: /
          users.a { secret_env = SHOP;password_env = X }   | 2: a user has only one of
          users.a.from = "10.1.0.0/16"                     | 1: from needs a list
          users.a.from = [example.org]                     | 1: example.org is no network
          users.a.grants.any = [read]                      | 1: there is no permission read
          users.a.grants.default = [secure]                | 1: secure can be granted only on any
          """)
  void namesLineOfFaultWithoutSecret(String text, String sentence) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(text.replace(';', '\n').replace("@", SECRET)))
        .withMessageStartingWith("f, line " + sentence)
        .withMessageNotContaining(SECRET)
        .withMessageNotContaining("hunter2");
  }

  @Test
  void rejectsEmptyFileAndDeepNesting() {
    assertThat(read("{}").schema().properties()).isEmpty();
    for (String text :
        List.of("", "# types {}", "[]", "a=" + "[".repeat(99_999), "a.".repeat(99_999) + "a=1"))
      assertThatIllegalArgumentException().isThrownBy(() -> read(text));
  }
}
