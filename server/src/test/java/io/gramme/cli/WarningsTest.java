package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The warnings of commands that succeed, but probably not as their user means them. */
@Tag("ports")
class WarningsTest {

  private static LocalRing ring;

  @TempDir Path folder;

  private String out;

  @BeforeAll
  static void start(@TempDir Path nodes) throws Exception {
    ring = LocalRing.create(nodes, 1, 8);
    ring.createType("carts", "'allow_mult':true");
    ring.createType("names", "'gramme_consistent':true");
    for (String key : new String[] {"report", "short"})
      LocalRing.until(() -> ring.get("/types/names/buckets/locks/keys/" + key).status() == 404);
  }

  @AfterAll
  static void stop() throws Exception {
    ring.stop();
  }

  @Test
  void putNamesEntriesAndContentTypeThatItDrops() {
    String json = "put people/1 {} --content-type application/json --index born_int=1979";
    assertThat(errors(json + " --index city_bin=Oslo")).isEmpty();
    assertThat(errors(json + " --index City_bin=Rome")).isEmpty();
    assertThat(errors("put people/1 {} --index born_int=1980"))
        .contains("of people/1", ": city_bin=Rome\n", "from application/json to text/plain");
    assertThat(out).isEqualTo("Stored people/1.\n");
  }

  @Test
  void putWarnsOfSiblingsOnlyWhenItReplacesThem() {
    String put = "put --type carts b/ann ";
    assertThat(errors(put + "{} --content-type application/json --index a_bin=x")).isEmpty();
    assertThat(errors(put + "tea --index b_bin=y")).isEmpty();
    String context = " --context " + folder.resolve("seen");
    errors("get --type carts --siblings b/ann" + context);
    assertThat(errors(put + "both" + context)).contains("a_bin=x", "b_bin=y").hasLineCount(1);
  }

  @Test
  void warnsWhenRenewalMakesLeasePermanent() throws Exception {
    String put = "put --type names --revision locks/report h1 ";
    assertThat(errors(put + "--if-none-match --expires-in 300")).isEmpty();
    assertThat(errors(put + "--expires-in 300 --if-match " + out.strip())).isEmpty();
    assertThat(errors(put + "--if-match " + out.strip())).contains("now never expires");
    assertThat(out).matches("[0-9]+\n");
    assertThat(errors(put + "--expires-in 300")).isEmpty();
    assertThat(errors(put + "--expires-in 0")).isEmpty();

    ring.configure("/buckets/sessions", "'gramme_expires_in':300");
    assertThat(errors("put sessions/ann 1") + errors("put sessions/ann 2")).isEmpty();
  }

  @Test
  void warnsWhenBucketHasNameOfType() {
    String advice = "--type names users/bob";
    assertThat(errors(1, "get names/users/bob")).contains(advice);
    assertThat(errors("put names/users/bob 3")).contains(advice);
    assertThat(errors("del names/users/bob")).contains(advice);
    assertThat(errors(1, "get default/people/1")).contains("--type default people/1");
    assertThat(errors("put --type default names/users/bob 3")).isEmpty();
    assertThat(errors("put files/2020/may 3")).isEmpty();
  }

  @Test
  void queryNamesIndexOrBucketThatIsEmpty() {
    errors("put orders/1 x --index city_bin=Oslo --index total_int=-70000000000000000000");
    assertThat(errors("query orders city_bin Rome") + errors("query orders total_int 1 9"))
        .isEmpty();
    assertThat(errors("query orders $key x y")).isEmpty();
    assertThat(errors("query orders ctiy_bin Rome")).contains("no entries in an index ctiy_bin");
    assertThat(out).isEmpty();
    assertThat(errors("query orders sum_int 1 --json")).contains("no entries in an index sum_int");
    assertThat(out).isEqualTo("{\"keys\":[],\"complete\":true}\n");
    assertThat(errors("query oders city_bin Rome") + errors("query oders $bucket"))
        .contains("The bucket oders of the type default has no keys")
        .hasLineCount(2);
  }

  @Test
  void importNamesRejectedKeysAsCommandsTakeThem() throws Exception {
    Path table = Files.writeString(folder.resolve("t.csv"), "id,name\n1,Ann\n1,Bob\n");
    String command =
        "import " + table + " --bucket rows --key id --state " + folder.resolve("state");
    assertThat(errors(1, command)).contains("line 3: rows/1: ");
    assertThat(errors(1, command + "2 --type carts")).contains("line 3: --type carts rows/1: ");
  }

  private String errors(String command) {
    return errors(0, command);
  }

  /** Runs a command, and returns its standard error. */
  private String errors(int exit, String command) {
    StringWriter printed = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine line = new Gramme(LocalRing.CLIENT, ring.address()).commandLine();
    line.setOut(new PrintWriter(printed, true)).setErr(new PrintWriter(err, true));
    assertThat(line.execute(command.split(" "))).as("%s: %s", command, err).isEqualTo(exit);
    out = printed.toString();
    return err.toString();
  }
}
