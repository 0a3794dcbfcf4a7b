package io.gramme.multijvm;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** A web framework with a shop in {@code src/test/frameworks}, whose README has the requests. */
enum Framework {
  EXPRESS,
  DJANGO,
  SPRING,
  LARAVEL,
  RAILS;

  private static final Path PYTHON = Path.of("../target/programs/django-admin/bin/python");

  /** The folder in which the shop runs. */
  Path folder() {
    String parent = this == EXPRESS ? "../examples" : "src/test/frameworks";
    return Path.of(parent, name().toLowerCase(Locale.ROOT));
  }

  /** The command that starts the shop. */
  List<String> command(int port) {
    return switch (this) {
      case EXPRESS -> List.of("node", "shop.mjs");
      case DJANGO -> List.of(PYTHON.toAbsolutePath().toString(), "shop.py");
      case SPRING ->
          List.of(
              Path.of(System.getProperty("java.home"), "bin", "java").toString(),
              "-Xmx128m",
              "-XX:TieredStopAtLevel=1",
              "-XX:+UseSerialGC",
              "-Djava.util.concurrent.ForkJoinPool.common.parallelism=4",
              "-cp",
              "target/classes:target/dependency/*",
              "shop.Shop");
      case LARAVEL -> List.of("php", "-S", "127.0.0.1:" + port, "shop.php");
      case RAILS -> List.of("ruby", "shop.rb");
    };
  }

  boolean hasCache() {
    return this != EXPRESS;
  }

  boolean hasRateLimit() {
    return this != SPRING;
  }
}
