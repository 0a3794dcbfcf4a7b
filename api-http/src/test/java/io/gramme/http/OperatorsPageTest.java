package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The page at {@code /ui}, without a browser. */
class OperatorsPageTest {

  private static final Path FILES = Path.of("src/main/resources/io/gramme/http/page");
  private static final Pattern LINK =
      Pattern.compile("(?:from|src=|href=) ?['\"](?:\\./|ui/)([^'\"]+)");

  @AutoClose private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
  }

  private static RawResponse get(String path) {
    return server.send("GET " + path + " HTTP/1.1");
  }

  @ParameterizedTest
  @CsvSource({
    "/ui, text/html; charset=utf-8",
    "/ui/page.css, text/css; charset=utf-8",
    "/ui/page.js, text/javascript; charset=utf-8",
    "/ui/vendor/preact.mjs, text/javascript; charset=utf-8",
    "/ui/icon.svg, image/svg+xml"
  })
  void returnsFilesWithTypeAndPolicy(String path, String type) {
    RawResponse response = get(path);
    assertThat(response.status()).isEqualTo(200);
    assertThat(response.headerLines())
        .contains(
            "Content-Type: " + type,
            "Content-Security-Policy: default-src 'self'; base-uri 'none'; form-action 'none';"
                + " frame-ancestors 'none'",
            "X-Content-Type-Options: nosniff",
            "Referrer-Policy: no-referrer");
  }

  @Test
  void returnsEveryFileThatAnotherFileNames() throws IOException {
    for (Path file : filesIn(FILES))
      if (file.toString().matches(".*\\.(html|js)"))
        LINK.matcher(Files.readString(file))
            .results()
            .map(link -> "/ui/" + link.group(1))
            .forEach(path -> assertThat(get(path).status()).as(path).isEqualTo(200));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/ui/nosuch.js",
        "/ui/OperatorsPage.class",
        "/ui/vendor/preact.js",
        "/ui/vendor/../page.js",
        "/ui/%2e%2e/system/openapi.json",
        "/ui/vendor"
      })
  void returns404ForOtherNames(String path) {
    assertThat(get(path).status()).isEqualTo(404);
  }

  /** The address is relative, because a proxy can serve the page under a prefix. */
  @Test
  void redirectsFromSlashAtEndWithRelativeAddress() {
    RawResponse response = get("/ui/");
    assertThat(response.status()).isEqualTo(308);
    assertThat(response.header("Location")).isEqualTo("../ui");
  }

  @Test
  void namesNoUserWhileGrantsAreNotEnforced() {
    assertThat(get("/ui/user").header("Cache-Control")).isEqualTo("no-store");
    assertThat(get("/ui/user").body()).isEqualTo("{}");
  }

  @Test
  void returns404WhenSettingIsOff() {
    try (RunningServer without = RunningServer.with("gramme.http.ui = off")) {
      for (String path : List.of("/ui", "/ui/", "/ui/page.js"))
        assertThat(without.send("GET " + path + " HTTP/1.1").status()).as(path).isEqualTo(404);
    }
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }
}
