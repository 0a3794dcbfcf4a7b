package outside;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gramme.client.Codec;
import io.gramme.client.GrammeClient;
import io.gramme.client.UnavailableException;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** One dependency is enough to use the client, and brings few others. */
class ProgramTest {

  private static final List<String> TEST_LIBRARIES =
      List.of("junit", "surefire", "common-java5", "opentest4j", "apiguardian", "jspecify");

  @Test
  void usesTheClient() {
    // Nobody listens at port 1, which is an answer too.
    try (GrammeClient client = GrammeClient.connect("127.0.0.1:1")) {
      assertThrows(
          UnavailableException.class, () -> client.bucket("notes", Codec.text()).get("monday"));
    }
  }

  @Test
  void hasJacksonAndHttpCoreBesideTheClient() throws IOException {
    Set<String> libraries = new TreeSet<>();
    for (URL each : Collections.list(loader().getResources("META-INF/MANIFEST.MF"))) {
      String jar = each.toString().replaceAll(".*/([^/]+)\\.jar!.*", "$1");
      if (TEST_LIBRARIES.stream().noneMatch(jar::contains))
        libraries.add(jar.replaceAll("-[0-9].*", ""));
    }
    assertEquals(
        Set.of(
            "gramme-client",
            "httpcore5",
            "jackson-annotations",
            "jackson-core",
            "jackson-databind",
            "jackson-datatype-jdk8",
            "jackson-datatype-jsr310"),
        libraries);
  }

  @Test
  void hasModuleNameSourcesAndDocumentation() throws Exception {
    Path jar =
        Path.of(GrammeClient.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    assertEquals(
        Set.of("io.gramme.client"),
        ModuleFinder.of(jar).findAll().stream()
            .map(each -> each.descriptor().name())
            .collect(Collectors.toSet()));
    String name = jar.getFileName().toString().replace(".jar", "");
    for (String kind : List.of("sources", "javadoc"))
      assertTrue(Files.size(jar.resolveSibling(name + "-" + kind + ".jar")) > 0, kind);
  }

  private static ClassLoader loader() {
    return ProgramTest.class.getClassLoader();
  }
}
