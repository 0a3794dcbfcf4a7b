package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The tests of no-riak, a client of Riak for Node.js, pass unchanged. Maven installs it. */
@Tag("ring")
class NoRiakSuiteTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.THREE;

  private static final int TIMEOUT_MINUTES = 3;

  @Test
  void passesTestsOfKeysBucketsIndexesAndDataTypes() throws IOException, InterruptedException {
    // The bucket types of the package's Makefile.
    createType("no_riak_test_bucket_type", "\"r\":1");
    for (String type : List.of("counter", "set", "map"))
      createType("no_riak_test_crdt_" + type, "\"datatype\":\"" + type + "\"");
    List<String> command = new ArrayList<>(List.of("node", "src/test/js/no-riak-suite.js"));
    JVMS.all().forEach(node -> command.add("127.0.0.1:" + node.pbPort()));
    Path output = Path.of("target", "no-riak.txt");

    Process suite =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    if (!suite.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) suite.destroyForcibly();
    int exitCode = suite.waitFor();

    String report = Files.readString(output);
    assertThat(report).contains(" 76 passing");
    assertThat(exitCode).as(report).isZero();
  }

  private static void createType(String name, String property) {
    String properties = "{\"props\":{\"allow_mult\":true," + property + "}}";
    NodeResponse created =
        StoreClient.retrying(() -> JVMS.node(1).client().post("/types/" + name, properties));
    assertThat(created.status()).as("%s", created).isEqualTo(204);
  }
}
